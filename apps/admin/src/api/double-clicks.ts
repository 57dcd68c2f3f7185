/** Keeps a double click, or a key that is pressed twice, from sending a change twice. */
import { useRef } from 'react';

/** The time of a double click in most systems. */
const repeatMs = 500;

/** The first click can close a dialog or replace its button, so the second one may hit anything that has taken its place. */
const ignoreSecondClick = (event: MouseEvent): void => {
  if (event.detail !== 2) return;
  event.preventDefault();
  event.stopPropagation();
};

interface SentCall {
  readonly text: string | undefined;
  readonly atMs: number;
  state: 'pending' | 'done' | 'failed';
}

/**
 * Returns a function that sends a call unless it repeats the one before, which is pending or has only just been sent.
 * A busy button does not suffice: it is drawn too late for a fast second click, and is free again for a slow one.
 */
export const useSendOnce = () => {
  const latest = useRef<SentCall>(null);
  return (variables: unknown, send: () => Promise<boolean>): void => {
    const call: SentCall = { text: JSON.stringify(variables), atMs: performance.now(), state: 'pending' };
    const before = latest.current;
    if (before !== null && before.text === call.text) {
      if (before.state === 'pending' || (before.state === 'done' && call.atMs - before.atMs < repeatMs))
        return;
    }
    latest.current = call;
    document.addEventListener('click', ignoreSecondClick, { capture: true, once: true });
    void send().then((isDone) => (call.state = isDone ? 'done' : 'failed'));
  };
};
