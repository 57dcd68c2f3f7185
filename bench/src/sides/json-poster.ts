import { Agent, request } from 'node:http';

type Headers = Readonly<Record<string, string>>;

/** Sends plain requests on connections that stay open. Every side that is called over plain HTTP is called with this. */
export class JsonPoster {
  constructor(
    private readonly url: string,
    private readonly headers: Headers = {},
    private readonly agent = new Agent({ keepAlive: true }),
  ) {}

  /** Resolves with the body of the response. Rejects if the response has another status. */
  post(path: string, body: unknown, status: number, more: Headers = {}): Promise<string> {
    const headers = { 'content-type': 'application/json', ...this.headers, ...more };
    return new Promise((resolve, reject) => {
      request(`${this.url}${path}`, { method: 'POST', agent: this.agent, headers }, (response) => {
        let text = '';
        response.setEncoding('utf8').on('error', reject);
        response.on('data', (chunk: string) => (text += chunk));
        response.on('end', () => {
          if (response.statusCode === status) resolve(text);
          else reject(new Error(`POST ${path} got ${response.statusCode}: ${text}`));
        });
      })
        .on('error', reject)
        .end(JSON.stringify(body));
    });
  }

  /** Also ends the requests that are in flight. */
  close(): void {
    this.agent.destroy();
  }
}
