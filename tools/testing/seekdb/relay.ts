/**
 * `node relay.ts <port> <identity>`: serves the socket `sql.sock` of the working directory on a loopback port, as long
 * as a process lives. It prints the port.
 */
import { connect, createServer } from 'node:net';
import { isAlive } from '../../system/process-identity.ts';

const [port = '0', identity = ''] = process.argv.slice(2);
const watchMs = 100;

const server = createServer({ noDelay: true }, (client) => {
  const database = connect('sql.sock');
  client.pipe(database).pipe(client);
  client.on('error', () => undefined).on('close', () => database.destroy());
  database.on('error', () => undefined).on('close', () => client.destroySoon());
});
server.listen(Number(port), '127.0.0.1', () => {
  const address = server.address();
  console.log(typeof address === 'object' ? address?.port : address);
});

setInterval(() => isAlive(identity) || process.exit(), watchMs);
