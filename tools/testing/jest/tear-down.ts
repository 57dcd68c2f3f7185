/** Jest takes its global teardown from a default export. */
export { stopServers as default } from './set-up-servers.ts';
