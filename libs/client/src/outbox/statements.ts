import type { OutboxDriver } from './drivers.js';

/** Puts values into the text of a statement, in the order of that text. */
export interface Slots {
  readonly isBound: boolean;
  /** A number. It is bound as text, because libraries bind numbers differently. */
  number(value: number | bigint): string;
  /** A text, given as hex. On MySQL the result is binary. */
  text(hex: string): string;
}

type Statement = (slots: Slots) => string;

/**
 * Runs statements whose values change. A library that prepares every statement keeps each distinct text on the server,
 * so it gets the values as parameters. Other libraries get literals, because a driver's `read` need not take values.
 */
export class Statements<Transaction> {
  /** Null until a read has shown whether the driver passes its values on. */
  #bindsReads: boolean | null;

  constructor(private readonly driver: OutboxDriver<Transaction>) {
    this.#bindsReads = driver.prepares === true ? null : false;
  }

  async read(statement: Statement): Promise<unknown> {
    const readLiteral = () => this.driver.read(statement(this.#slots(null)));
    if (this.#bindsReads === false) return await readLiteral();
    const values: string[] = [];
    try {
      const rows = await this.driver.read(statement(this.#slots(values)), values);
      this.#bindsReads = true;
      return rows;
    } catch (error) {
      if (this.#bindsReads === true) throw error;
      // Falls back to literals, because an application's wrapper of its client may ignore the values.
      const rows = await readLiteral();
      this.#bindsReads = false;
      return rows;
    }
  }

  /** Runs a change. The statement has a `?` for each value in `leading`, and these come before any slot. */
  async write(
    statement: Statement,
    leading: (string | null)[] = [],
    transaction?: Transaction,
  ): Promise<void> {
    const values = [...leading];
    let position = 0;
    const text = statement(this.#slots(this.driver.prepares === true ? values : null));
    const inDialect =
      this.driver.dialect === 'mysql' ? text : text.replaceAll('?', () => `$${(position += 1)}`);
    await this.driver.write(inDialect, values, transaction);
  }

  #slots(values: (string | null)[] | null): Slots {
    const isMysql = this.driver.dialect === 'mysql';
    const slot = (value: string): string => {
      if (values === null) return `'${value}'`;
      values.push(value);
      return isMysql ? '?' : `$${values.length}::text`;
    };
    return {
      isBound: values !== null,
      number: (value) =>
        values === null ? String(value) : `CAST(${slot(String(value))} AS ${isMysql ? 'SIGNED' : 'BIGINT'})`,
      text: (hex) => (isMysql ? `UNHEX(${slot(hex)})` : `convert_from(decode(${slot(hex)}, 'hex'), 'UTF8')`),
    };
  }
}
