/**
 * Loaded before the API in its process. When its parent is killed, the channel between them closes; the API then stops
 * by itself instead of keeping its port.
 */
process.on('disconnect', () => process.kill(process.pid, 'SIGTERM'));
process.channel?.unref();
