import type { RootCause } from '../../listed-error.js';
import { applicationFramesOf, type CauseChain } from './parse-trace.js';

/** An error without a cause is its own root cause. Its reported type and message are more exact than the printed ones. */
export const rootCauseOf = (reported: Pick<RootCause, 'type' | 'message'>, chain: CauseChain): RootCause => {
  const [root] = chain;
  const [frame, ...outer] = applicationFramesOf(chain);
  const { name = '', place = '' } = frame ?? {};
  const caller =
    frame === root.frames[0] ? undefined : outer.find((other) => ![name, ''].includes(other.name))?.name;
  const isWrapped = chain.length > 1;
  return {
    type: isWrapped ? root.type : reported.type,
    message: isWrapped ? root.message : reported.message || root.message,
    ...(name === '' ? {} : { function: name }),
    ...(place === '' ? {} : { place }),
    ...(caller === undefined ? {} : { caller }),
  };
};

/** A class or a method without its package. `card.declined` and `sqlite3.Error` would say too little, and stay whole. */
export const withoutPackage = (name: string): string =>
  name.replace(/^(?:[a-z_]\w*\.)+(?=[A-Z])(?!Error$)|^(?:\w+\.)+(?=\w+Exception$)/, '');
