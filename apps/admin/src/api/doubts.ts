import { JsonText } from '@spool/client';

/** After this time, an equal change counts as a new one, such as a second trigger of a schedule. */
const doubtMs = 600_000;

/** Names a change by its content. A payload counts with its text, because parsing can make two numbers equal. */
export const nameOfChange = (...parts: readonly unknown[]): string =>
  JSON.stringify(parts, function (this: Readonly<Record<string, unknown>>, member: string, value: unknown) {
    const given = this[member];
    return given instanceof JsonText ? given.text : value;
  });

/** What this tab knows of the changes whose outcome is unknown. It outlasts the form that has sent a change. */
export class Doubts<Known> {
  readonly #byName = new Map<string, { readonly known: Known; readonly atMs: number }>();

  get(name: string): Known | undefined {
    for (const [other, { atMs }] of this.#byName)
      if (performance.now() - atMs > doubtMs) this.#byName.delete(other);
    return this.#byName.get(name)?.known;
  }

  set(name: string, known: Known): void {
    this.#byName.set(name, { known, atMs: performance.now() });
  }

  delete(name: string): void {
    this.#byName.delete(name);
  }
}
