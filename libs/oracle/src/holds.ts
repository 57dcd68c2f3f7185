import { applyChange } from './changes.js';
import { type Installation, queueNamed, type Task } from './installation.js';

/** R24: whether a task that comes back from its worker stays in front. */
export function blocksThread(installation: Installation, { thread, queue }: Task): boolean {
  return thread !== null && queueNamed(installation, queue).retryOrder === 'block';
}

export function endHold(installation: Installation, thread: string | null): void {
  installation.holds = installation.holds.filter((hold) => hold.thread !== thread);
}

/** R23: a death holds its thread if its queue says so, instead of any other hold. */
export function holdAfterDeath(installation: Installation, { id, thread, queue }: Task): void {
  if (thread === null || queueNamed(installation, queue).onDeath !== 'hold') return;
  endHold(installation, thread);
  installation.holds = [...installation.holds, { thread, deadId: id }];
}

/** R23: resolves the hold of a death with `skip`, so that the thread goes on and the dead task stays. */
export function skipDeath(installation: Installation, thread: string, nowMs: number): void {
  applyChange(installation, nowMs, () => endHold(installation, thread));
}

export function isHeldByDeath({ holds }: Installation, thread: string): boolean {
  return holds.some((hold) => hold.thread === thread && hold.deadId !== null);
}

/** R22: holds or releases a thread, with or without members. The hold of a death is neither replaced nor released. */
export function setHeld(installation: Installation, thread: string, isHeld: boolean, nowMs: number): void {
  applyChange(installation, nowMs, () => {
    if (isHeldByDeath(installation, thread)) return;
    if (!isHeld) endHold(installation, thread);
    else if (installation.holds.every((hold) => hold.thread !== thread))
      installation.holds = [...installation.holds, { thread, deadId: null }];
  });
}
