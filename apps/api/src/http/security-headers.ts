import type { FastifyInstance } from 'fastify';
import helmet from 'helmet';

/**
 * Lets pages load resources only from this service. Inline styles are allowed, because the console's components set
 * styles directly on elements.
 */
const contentSecurityPolicy = {
  useDefaults: false,
  directives: {
    defaultSrc: ["'self'"],
    scriptSrc: ["'self'"],
    styleSrc: ["'self'", "'unsafe-inline'"],
    imgSrc: ["'self'", 'data:'],
    fontSrc: ["'self'"],
    connectSrc: ["'self'"],
    objectSrc: ["'none'"],
    baseUri: ["'none'"],
    formAction: ["'self'"],
    frameAncestors: ["'none'"],
  },
};

/**
 * The security headers for methods other than GET and HEAD, whose responses are never HTML pages. Helmet's other
 * headers affect only pages, and would add overhead to every call.
 */
const headersOfData = {
  'content-security-policy': "default-src 'none';frame-ancestors 'none'",
  'cross-origin-resource-policy': 'same-origin',
  'strict-transport-security': 'max-age=31536000; includeSubDomains',
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'DENY',
};

/** Adds headers that restrict browsers to the features that the console uses. */
export const useSecurityHeaders = (server: FastifyInstance): void => {
  // Use Helmet directly, because its Fastify plugin would parse these options again for each request.
  const setHeadersOfPage = helmet({
    contentSecurityPolicy,
    frameguard: { action: 'deny' },
    referrerPolicy: { policy: 'no-referrer' },
    crossOriginEmbedderPolicy: false,
  });
  server.addHook('onRequest', (request, reply, done) => {
    // Only GET and HEAD can return a page or a sign-in redirect.
    if (request.method === 'GET' || request.method === 'HEAD')
      return setHeadersOfPage(request.raw, reply.raw, () => done());
    reply.headers(headersOfData);
    return done();
  });
};
