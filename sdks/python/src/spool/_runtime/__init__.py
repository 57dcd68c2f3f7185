"""The inside of a worker.

One thread of the process runs the lease loop, an event loop that owns all leases, slots and
requests. The user's code (handlers, codecs, callbacks, log handlers) never runs there. Only an
`Attempt` is shared with other threads. Times are seconds of `time.monotonic`.
"""
