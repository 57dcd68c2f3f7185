import { nodeProgram, testConformance } from './support/conformance.js';

// Handlers share the event loop with the keepalives, as the guide to workers warns.
testConformance('the Node worker', () => nodeProgram('node'), { 'blocked-handler': /was not kept alive/ });
