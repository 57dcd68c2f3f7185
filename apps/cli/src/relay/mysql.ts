import type { Socket } from 'node:net';
import { whenServerOffersNoTls } from '@spool/contracts/database-url';
import { type ConnectionOptions, createConnection } from 'mysql2/promise';
import { serverTimeoutSeconds, type Connect } from './connection.js';
import { cleartextVariable } from './settings.js';

export const connect: Connect = async (settings, socket) => {
  const { host, port, socketPath, user, password, database, tls, allowsCleartext = false } = settings;
  let lacksTls = false;
  const open = ({ config }: { readonly config: ConnectionOptions }): Socket => {
    if (tls?.isOptional === true)
      whenServerOffersNoTls(socket, () => {
        lacksTls = true;
        Object.assign(config, { ssl: false });
      });
    return socketPath === undefined ? socket.connect(port, host).setNoDelay() : socket.connect(socketPath);
  };
  const connection = await createConnection({
    host,
    port,
    user,
    password,
    database,
    stream: open,
    // On a socket, MySQL expects another exchange of the password, so the driver must know of the path.
    ...(socketPath !== undefined && { socketPath }),
    ...(tls !== null && { ssl: tls }),
    enableCleartextPlugin: allowsCleartext,
    // Without TLS, MySQL's default authentication encrypts the password with a key that the driver must request.
    allowPublicKeyRetrieval: true,
  }).catch((error: unknown) => {
    if (!(error instanceof Error && 'code' in error && error.code === 'MYSQL_CLEAR_PASSWORD_NOT_ENABLED'))
      throw error;
    // The driver's own message advises an option that no setting reaches.
    throw new Error(
      `It asks for the password in clear text, as sign-in by token does. If you expect that, set ${cleartextVariable}=on.`,
      { cause: error },
    );
  });
  connection.on('error', () => socket.destroy());
  // The server's defaults could show rows that will roll back, or keep one snapshot for ever.
  await connection.query('SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ');
  await connection.query(
    `SET autocommit = 1, lock_wait_timeout = ${serverTimeoutSeconds}, innodb_lock_wait_timeout = ${serverTimeoutSeconds}`,
  );
  return {
    lacksTls,
    query: async (statement) => (await connection.query(statement))[0],
    end: () => connection.end(),
  };
};
