import { readFileSync } from 'node:fs';
import { findFreePort } from '@spool/test-bed/replica.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import type { Terminal } from './terminal.ts';

/** The text of a page of docs/running. */
export const textOf = (page: string): string => readFileSync(inRepository(`docs/running/${page}`), 'utf8');

/** The cells of the table in the section with this heading, without its header. */
export const tableOf = (page: string, heading: string): string[][] =>
  (textOf(page).split(`# ${heading}\n`)[1]?.split('\n#')[0]?.match(/^\|.*/gm) ?? []).slice(2).map((row) =>
    row
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim().replaceAll('`', '')),
  );

/** `spool server` serves until it is stopped. Here it stops after the commands of `WHILE_SERVING`. */
const briefServer = `spool() {
  if [ "$1" != server ]; then env spool "$@"; return; fi
  env spool server >server.log 2>&1 &
  server=$!
  trap 'kill $server; cat server.log >&2' EXIT
  until curl --silent --fail --output /dev/null "$SPOOL_URL/health/ready"; do kill -0 $server; sleep 0.1; done
  eval "$WHILE_SERVING"
  trap - EXIT
  kill $server
  wait $server
}`;

/** Runs a script that ends with `spool server`, on a free port. Returns the output, with that of `whileServing`. */
export const runWithServer = async (
  terminal: Terminal,
  script: string,
  whileServing: string,
  environment: Readonly<Record<string, string>> = {},
): Promise<string> => {
  const port = String(await findFreePort());
  const url = `http://127.0.0.1:${port}`;
  return await terminal.run(`${briefServer}\n${script}`, {
    environment: {
      HOST: '127.0.0.1',
      PORT: port,
      SPOOL_URL: url,
      WHILE_SERVING: whileServing.replaceAll('http://127.0.0.1:3000', url),
      ...environment,
    },
  });
};
