import { createHash } from 'node:crypto';
import {
  applicationFramesOf,
  type CauseChain,
  parseTrace,
  rootCauseOf,
  type TraceFrame,
  withoutPackage,
} from '@spool/contracts';
import { causeCodesOf } from './fingerprint/cause-codes.js';
import { gistOf, wordingOf } from './fingerprint/message-wording.js';

/** The properties by which errors are grouped. */
export interface ErrorTraits {
  /** The queue in which the task died: groups are per queue. */
  readonly queue: string;
  readonly type: string | null;
  readonly message: string;
  readonly stack: string | null;
}

const fingerprintBytes = 8;
/**
 * How many stack frames go into a fingerprint. With three, the calling code is still included if the two innermost
 * frames are generic helpers, such as for requests and retries.
 */
const callerCount = 3;
const wrappersWithCodes = 3;

const overflow = /^(?:StackOverflow|RecursionError|RangeError Maximum call stack)/;
/** Matches a Python `raise` whose message is a string literal on the same line. */
const literalRaise = /^raise [\w.]+\(f?["'][^"'].*\)(?: from \w+)?$/;
/** Matches an interpolated variable that probably holds another error's text, such as `{err}`. */
const passedReason =
  /(?:[{.[_]|[%+,] )["'(]?(?:str\()?(?:e|ex|exc|err|errors?|reason|cause|code|status|msg|message|detail|text|body|stderr|field)["']?[\]})!,]/;
const bundleHash = /[-.](?=[a-z]{0,20}[\dA-Z])\w{6,64}$/;

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)];

/** Identifies a frame by file and function. Bundle hashes and minified function names are left out. */
const functionOf = ({ name, place }: TraceFrame): string => {
  const file = /^(.*)\.(?:[cm]?[jt]sx?|py)\b/.exec(place)?.[1] ?? '';
  return `${file.replace(bundleHash, '')} ${name.length > 2 ? name : ''}`;
};

/**
 * Returns the `count` innermost functions of each package (`owner`) in a stack trace. The limit is per package, so that
 * frames from an unrecognised library cannot crowd out the application's frames.
 */
const innermostFunctions = (frames: readonly TraceFrame[], count: number): string[] =>
  [...Map.groupBy(frames, ({ owner }) => owner).values()].flatMap((own) =>
    distinct(own.map(functionOf)).slice(0, count),
  );

/**
 * Returns the functions that repeat in the trace of a stack overflow. They are sorted, so that the result is the same
 * wherever in the cycle the stack overflowed.
 */
const cycleOf = (frames: readonly TraceFrame[]): string[] => {
  const cycle = [...Map.groupBy(frames, functionOf)].filter(([, calls]) => calls.length > 1);
  return cycle.length === 0 ? innermostFunctions(frames, 1) : cycle.map(([name]) => name).sort();
};

const signatureOf = (error: ErrorTraits, chain: CauseChain, printedCodes: readonly string[]): unknown[] => {
  const root = rootCauseOf(error, chain);
  const type = root.type && withoutPackage(root.type);
  const frames = applicationFramesOf(chain);
  if (overflow.test(`${type} ${root.message}`)) return [type, cycleOf(frames)];

  const messages = [root, ...chain.slice(1, 1 + wrappersWithCodes)].map(({ message }) => gistOf(message));
  const codes = distinct([...printedCodes, ...messages.flatMap(causeCodesOf)]).sort();
  const [thrower] = chain[0].frames;
  const [frame] = frames;
  if (frame === undefined) return [type, codes, wordingOf(root.message), thrower?.name];

  // An error that the application throws itself is identified by the throwing function alone. If a library threw the
  // error, or it has a code such as an HTTP status, the callers are needed too, to tell which call failed.
  const isOwn = frame === thrower;
  const functions = innermostFunctions(frames, isOwn && codes.length === 0 ? 1 : callerCount);
  const isTextInSource = isOwn && literalRaise.test(frame.source) && !passedReason.test(frame.source);
  const wording = isTextInSource ? '' : wordingOf(root.message, frame);
  return [type, codes, wording, functions, frame.source.replaceAll(/[\s\d"']/g, '')];
};

/** Computes an error's group id from its queue and root causes. The id has 16 hexadecimal digits. */
export const fingerprintOf = (error: ErrorTraits): string => {
  const { chains, codes } = parseTrace(error.stack ?? '');
  const signatures = chains.map((chain) => JSON.stringify(signatureOf(error, chain, [...codes.keys()])));
  return createHash('sha256')
    .update(JSON.stringify([error.queue, distinct(signatures).sort()]))
    .digest()
    .subarray(0, fingerprintBytes)
    .toString('hex');
};

/** Equal for errors that differ only in values, such as ids and names, wherever they were thrown. */
export const errorKeyOf = ({ type, message }: Pick<ErrorTraits, 'type' | 'message'>): string =>
  fingerprintOf({ queue: '', type, message, stack: null });
