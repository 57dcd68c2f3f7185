import path from 'node:path';
import { Client } from 'pg';
import { serverTimeoutSeconds, type Connect } from './connection.js';

/** These last for one message. Behind a pooler, the settings of a session would reach the application. */
const preamble = `SET TRANSACTION ISOLATION LEVEL READ COMMITTED; SET LOCAL statement_timeout = '${serverTimeoutSeconds}s';`;

export const connect: Connect = async ({ host, port, socketPath, user, password, database, tls }, socket) => {
  const client = new Client({
    // The driver makes the name of the socket from its folder and a port.
    host: socketPath === undefined ? host : path.dirname(socketPath),
    port: socketPath === undefined ? port : Number(path.extname(socketPath).slice(1)),
    user,
    database,
    password: () => {
      if (password === '') throw new Error('It asks for a password: set SPOOL_OUTBOX_DATABASE_PASSWORD.');
      return password;
    },
    application_name: 'spool relay',
    stream: () => socket,
    ssl: tls !== null && { ...tls, ...(!tls.verifyIdentity && { checkServerIdentity: () => undefined }) },
  });
  client.on('error', () => socket.destroy());
  await client.connect();
  return {
    // Several statements have a list of results, which the driver's types do not say.
    query: async (statement) => [await client.query(`${preamble} ${statement}`)].flat().at(-1)?.rows,
    end: () => client.end(),
  };
};
