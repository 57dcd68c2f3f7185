const listenersBySignal = new WeakMap<AbortSignal, Set<() => void>>();

function callListeners(this: AbortSignal): void {
  for (const listener of listenersBySignal.get(this) ?? []) listener();
}

/**
 * Calls `listener` when the signal aborts. All listeners added this way share one real event listener, because Node
 * warns of a leak when a signal has more than ten.
 */
export const addAbortListener = (signal: AbortSignal | undefined, listener: () => void): void => {
  if (!signal) return;
  const listeners = listenersBySignal.get(signal) ?? new Set();
  if (listeners.size === 0) signal.addEventListener('abort', callListeners);
  listenersBySignal.set(signal, listeners.add(listener));
};

export const removeAbortListener = (signal: AbortSignal | undefined, listener: () => void): void => {
  if (!signal) return;
  const listeners = listenersBySignal.get(signal);
  if (listeners?.delete(listener) === true && listeners.size === 0)
    signal.removeEventListener('abort', callListeners);
};
