"""The parts of `spool.testing`."""
