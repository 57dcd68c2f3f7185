/**
 * The next process of the service. Loading its packages takes most of a start, so it loads them ahead and then waits
 * for the address of the service's own code.
 */
import { once } from 'node:events';

const told = once(process, 'message');
await import(process.argv[2] ?? '');
await import(String((await told)[0]));
