import { stemmer } from 'stemmer';

const stopWords = new Set(
  `a about am an and any are as at be been but by can could did do does doesn don for from get had has have how i if in
  inside into is isn it its me mean means my need of on or our please possible s should so some something spool t that the their
  them then there these they this to use using want was way we what when where which will with would you your`.split(
    /\s+/,
  ),
);

/** The manual has one word for each thing. These are the other words that readers bring. */
const otherWords = {
  task: 'message',
  worker: 'consumer processor subscriber',
  enqueue: 'publish submit send add produce',
  dequeue: 'poll consume pull fetch receive',
  complete: 'ack acknowledge finish done',
  keepalive: 'heartbeat visibility',
  customer: 'tenant user',
  operator: 'user admin',
  schedule: 'cron recurring periodic daily nightly weekly hourly',
  delay: 'defer postpone future later',
  dead: 'dlq poison',
  restart: 'replay redrive requeue rerun reprocess',
  stop: 'abort kill terminate interrupt shut shutdown',
  delete: 'remove purge clear',
  duplicate: 'twice unique dedupe double',
  order: 'fifo sequence sequential',
  concurrency: 'parallel simultaneous',
  priority: 'important prioritize prioritise',
  expiry: 'ttl deadline stale expire',
  retention: 'kept retain cleanup prune',
  erase: 'gdpr',
  alert: 'notify notification',
  mail: 'email',
  console: 'dashboard ui gui',
  command: 'cli',
  openid: 'sso oidc oauth okta entra saml ldap',
  scope: 'permission rbac',
  key: 'authenticate',
  tls: 'ssl https',
  kubernetes: 'k8s',
  database: 'db postgres postgresql sqlite',
  performance: 'fast speed throughput',
  maximum: 'max big biggest large largest',
  lost: 'forgot forgotten reset',
  several: 'multiple',
  replica: 'instance',
  crash: 'dies',
  run: 'execute',
  deploy: 'redeploy rollout',
};

/** @param {string} text */
export const tokenize = (text) => text.match(/[\p{L}\p{N}_]+/gu) ?? [];

/**
 * A name such as `lease_lost` or `delayMs` is found as a whole and by its parts.
 *
 * @param {string} word
 */
export const processTerm = (word) =>
  [...new Set([word, ...word.split(/_|(?<=[a-z])(?=[A-Z])/)])]
    .map((part) => part.toLowerCase())
    .filter((part) => part !== '' && !stopWords.has(part))
    .map((part) => stemmer(part));

/** @param {string} term a stem */
export const synonymsOf = (term) =>
  Object.entries(otherWords)
    .filter(([, others]) => tokenize(others).some((other) => stemmer(other) === term))
    .map(([word]) => stemmer(word));
