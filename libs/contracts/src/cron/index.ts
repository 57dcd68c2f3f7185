/** The meaning of a schedule's specs, for the service and `MemorySpool`. It is an entry of its own, because it loads croner. */
export { cronTimesOf } from './cron.js';
export { joinTimes } from './join-times.js';
export { issuesOfSpecs, refusalsOfStored, warningsOfSpecs } from './schedule-checks.js';
