import type { FastifyRequest } from 'fastify';
import { SpoolError } from '../shared/spool-error.js';

const safeMethods = new Set(['GET', 'HEAD', 'OPTIONS']);

const refuseOrigin = (): never => {
  throw new SpoolError(
    'forbidden',
    'This request comes from another site. Behind a proxy, set SPOOL_PUBLIC_URL to the address in the browser.',
  );
};

const headerText = (value: string | string[] | undefined): string | undefined =>
  Array.isArray(value) ? value.join(',') : value;

/**
 * Guards against CSRF: refuses a state-changing request that another site's page made with an operator's session. Every
 * browser that supports SameSite cookies sends `Origin` with such requests. If `Origin` is missing, `Sec-Fetch-Site`
 * must be `same-origin`. A request with neither header is allowed, because it comes from a program that has the session
 * cookie, not from a browser.
 */
export const checkOrigin = (request: FastifyRequest, publicUrl: string | null): void => {
  if (safeMethods.has(request.method)) return;
  const site = headerText(request.headers['sec-fetch-site']);
  const { origin } = request.headers;
  if (origin === undefined) {
    if (site !== undefined && site !== 'same-origin') refuseOrigin();
    return;
  }
  if (publicUrl !== null && origin === new URL(publicUrl).origin) return;
  if (origin !== `${request.protocol}://${request.host}`) refuseOrigin();
};
