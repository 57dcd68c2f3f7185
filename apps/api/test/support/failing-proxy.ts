import { isStatement, NetworkProxy } from '@spool/test-bed/database-proxies.js';
import { errorOf, packetOf } from '@spool/test-bed/support/sign-in-stand-in.js';

export interface ProxyError {
  readonly number: number;
  readonly message: string;
  /** `commitOf`: the server gets the COMMIT that follows this text, and the error takes the place of its response. */
  readonly at: 'greeting' | 'statement' | { readonly commitOf: string };
}

/** A proxy that answers with an error of its own, as it does while it has no server. */
export const startFailingProxy = async (databaseUrl: string) => {
  const proxy = Object.assign(await NetworkProxy.start(databaseUrl), {
    error: null as ProxyError | null,
    errorsSent: 0,
    /** Ends the open connections. */
    cut: () => {
      for (const { client } of proxy.open) client.destroy();
    },
  });
  proxy.hooksOf = ({ client }) => {
    const fail = (sequence: number, { number, message }: ProxyError): void => {
      proxy.errorsSent += 1;
      client.write(packetOf(sequence, errorOf(number, message)));
    };
    if (proxy.error?.at === 'greeting') {
      fail(0, proxy.error);
      client.end();
      return { toServer: () => undefined, toClient: () => undefined };
    }
    let sent = '';
    let ofCommit: ProxyError | null = null;
    let hasFailed = false;
    return {
      toServer: (bytes, pass) => {
        const { error } = proxy;
        if (error === null || !isStatement(bytes)) return pass(bytes);
        if (typeof error.at === 'string') return fail(1, error);
        sent += bytes.toString();
        if (sent.includes(error.at.commitOf) && sent.endsWith('COMMIT'))
          [ofCommit, hasFailed] = [error, false];
        pass(bytes);
      },
      toClient: (bytes, pass) => {
        if (ofCommit === null) return pass(bytes);
        if (!hasFailed) fail(1, ofCommit);
        hasFailed = true;
      },
    };
  };
  return proxy;
};
