import type { IncomingHttpHeaders } from 'node:http';
import { z } from 'zod';

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

export interface Reply {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

export type Action = 'keepalive' | 'complete' | 'fail' | 'release';

const item = z.object({ leaseToken: z.string() });
const items = z.array(item).catch([]);
const lists = z.object({ items, complete: items, fail: items });
const leases = z.object({ tasks: z.array(item.extend({ id: z.string(), threadId: z.string().nullable() })) });

const parse = <Value>(schema: z.ZodType<Value>, text: string): Value | undefined => {
  try {
    return schema.safeParse(JSON.parse(text)).data;
  } catch {
    return undefined;
  }
};

export const isCall = ({ path }: Request, name: string): boolean => path.endsWith(`/${name}`);

/** The leases that a request acts on, whether it is an exchange, a batch or the call for one task. */
export const tokensOf = (request: Request, action: Action): string[] => {
  const isListed = isCall(request, 'exchange') && (action === 'complete' || action === 'fail');
  if (!isListed && !isCall(request, action)) return [];
  const single = parse(item, request.text);
  const found = single === undefined ? parse(lists, request.text)?.[isListed ? action : 'items'] : [single];
  return found?.map(({ leaseToken }) => leaseToken) ?? [];
};

export const does = (request: Request, action: Action): boolean => tokensOf(request, action).length > 0;

/** The tasks that a response hands out. */
export const leasesOf = ({ text }: Reply) => parse(leases, text)?.tasks ?? [];

/** What a gateway sends in Spool's place. */
export const htmlPage = (status: number): Reply => ({
  status,
  headers: { 'content-type': 'text/html' },
  text: `<html><body>The gateway says ${status}.</body></html>`,
});
