export { MemorySpool, type DrainOptions, type MemorySpoolOptions } from './memory-spool.js';
