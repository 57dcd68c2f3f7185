import { JsonText } from '@spool/client';
import { observable } from '../ui/observable.js';

/** After this time, an equal change counts as a new one, such as a second trigger of a schedule. */
const doubtMs = 600_000;

/** Names a change by its content. A payload counts with its text, because parsing can make two numbers equal. */
export const nameOfChange = (...parts: readonly unknown[]): string =>
  JSON.stringify(parts, function (this: Readonly<Record<string, unknown>>, member: string, value: unknown) {
    const given = this[member];
    return given instanceof JsonText ? given.text : value;
  });

/** How many clicks have counted as the repeat of an earlier try. The operator is told of each, who may have meant a new change. */
export const repeatCount = observable(0);

export const reportRepeat = (): void => repeatCount.set(repeatCount.get() + 1);

/** What this tab knows of the changes whose outcome is unknown. It outlasts the form that has sent a change. */
export class Doubts<Known> {
  readonly #byName = new Map<string, { readonly known: Known; readonly atMs: number }>();

  #forgetOld(): void {
    for (const [name, { atMs }] of this.#byName)
      if (performance.now() - atMs > doubtMs) this.#byName.delete(name);
  }

  get(name: string): Known | undefined {
    this.#forgetOld();
    return this.#byName.get(name)?.known;
  }

  entries(): (readonly [string, Known])[] {
    this.#forgetOld();
    return [...this.#byName].map(([name, { known }]) => [name, known]);
  }

  set(name: string, known: Known): void {
    this.#byName.set(name, { known, atMs: performance.now() });
  }

  delete(name: string): void {
    this.#byName.delete(name);
  }
}
