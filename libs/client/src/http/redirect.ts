import type { Deadline } from '../deadline.js';
import { fetchFailed } from './dispatcher.js';
import type { HttpRequest, HttpResponse, Send } from './send.js';

export const redirectStatuses: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);

const bodyHeaders = /^content-(?:encoding|language|location|type)$/i;
const credentialHeaders = /^(?:authorization|proxy-authorization|cookie)$/i;

const targetOf = (location: string, base: string): URL => {
  try {
    const target = new URL(Buffer.from(location, 'latin1').toString(), base);
    if (!/^https?:$/.test(target.protocol)) throw new Error('URL scheme must be a HTTP(S) scheme');
    if (target.username !== '' || target.password !== '') throw new Error('URL cannot contain credentials');
    return target;
  } catch (cause) {
    throw fetchFailed(cause);
  }
};

/** Follows the first redirect as the Fetch standard specifies. `send` follows any further redirects. */
export const followRedirect = async (
  request: HttpRequest,
  redirect: { readonly status: number; readonly location: string },
  send: Send,
  deadline: Deadline,
): Promise<HttpResponse> => {
  const target = targetOf(redirect.location, request.url);
  const becomesGet = redirect.status === 303 || (redirect.status < 303 && request.method === 'POST');
  const leavesOrigin = target.origin !== new URL(request.url).origin;
  const kept = Object.entries(request.headers).filter(
    ([name]) => !(becomesGet && bodyHeaders.test(name)) && !(leavesOrigin && credentialHeaders.test(name)),
  );
  const next = { ...request, url: target.href, headers: Object.fromEntries(kept) };
  const { head, text } = await send(becomesGet ? { ...next, method: 'GET', body: null } : next, deadline);
  const { ok, status, statusText, headers, url } = head;
  return { head: { ok, status, statusText, headers, url, redirected: true }, text };
};
