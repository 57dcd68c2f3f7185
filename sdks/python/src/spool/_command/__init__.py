"""What `spool-worker` and the management command of Django share."""
