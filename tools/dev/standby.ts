/**
 * The next process of the service. Loading its packages takes most of a start, so it loads them ahead and then waits
 * for the address of the service's own code.
 */
import { once } from 'node:events';

// `end-with-parent.ts` has released the channel, and nothing else keeps this process alive while it waits.
process.channel?.ref();
const told = once(process, 'message').finally(() => process.channel?.unref());
await import(process.argv[2] ?? '');
await import(String((await told)[0]));
