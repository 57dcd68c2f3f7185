import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { SMTPServer } from 'smtp-server';

export interface ReceivedMail {
  readonly to: readonly string[];
  readonly user: string | undefined;
  readonly isSecure: boolean;
  readonly head: string;
  /** Decoded. */
  readonly body: string;
}

export const mailUser = { name: 'spool@shop.example', password: 'p@ss/w:rd 7%' };
export const mailCredentials = `${encodeURIComponent(mailUser.name)}:${encodeURIComponent(mailUser.password)}`;

const decoded = (head: string, body: string): string => {
  if (/^Content-Transfer-Encoding: base64/im.test(head)) return Buffer.from(body, 'base64').toString();
  if (!/^Content-Transfer-Encoding: quoted-printable/im.test(head)) return body;
  return decodeURIComponent(body.replaceAll('=\r\n', '').replaceAll('%', '%25').replaceAll('=', '%'));
};

/** Starts an SMTP server on loopback, with these options of smtp-server. It refuses the recipient `gone`. */
export const startMailServer = async (options: object = {}) => {
  const mails: ReceivedMail[] = [];
  const logins: string[] = [];
  const server = new SMTPServer({
    authOptional: true,
    disableReverseLookup: true,
    closeTimeout: 1,
    onAuth: ({ username, password }, _session, done) => {
      logins.push(username);
      if (username === mailUser.name && password === mailUser.password) done(null, { user: username });
      else done(new Error(`No ${username} with ${password}`));
    },
    onRcptTo: ({ address }, _session, done) => done(address.startsWith('gone@') ? new Error('Gone') : null),
    onData: async (stream, { envelope, user, secure }, done) => {
      const [head = '', ...body] = (await text(stream)).split('\r\n\r\n');
      const to = envelope.rcptTo.map(({ address }) => address);
      mails.push({ to, user, isSecure: secure, head, body: decoded(head, body.join('\r\n\r\n')) });
      done();
    },
    ...options,
  });
  // A client that distrusts the certificate breaks off the handshake.
  server.on('error', () => undefined);
  const listening = server.listen(0, '127.0.0.1').unref();
  await once(listening, 'listening');
  const close = () => new Promise<void>((resolve) => server.close(resolve));
  return { port: listening.address().port as number, mails, logins, close };
};
