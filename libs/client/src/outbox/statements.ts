import type { OutboxDriver } from './drivers.js';

/**
 * Turns each value of a statement into SQL: a placeholder or a literal. Call the methods in the order in which the
 * values appear in the statement.
 */
export interface Slots {
  readonly isBound: boolean;
  /** A number. It is bound as text, because libraries bind numbers differently. */
  number(value: number | bigint): string;
  /** A string, passed in as hex. On MySQL, the SQL expression has a binary type. */
  text(hex: string): string;
}

/** The slots of a write. Every driver accepts parameters for a write. */
interface WriteSlots extends Slots {
  /** A value that is always passed as a parameter. */
  bound(value: string | null): string;
}

type Statement = (slots: Slots) => string;

/**
 * Runs SQL statements, and chooses how to pass their values. If the database library prepares every statement, the
 * values are bound as parameters, so that the server does not keep a prepared statement for each distinct value. With
 * other libraries the values are inlined as literals, because a driver's `read` is not required to accept parameters.
 */
export class Statements<Transaction> {
  /** Whether reads use bound parameters. Null until a read has shown whether the driver supports them. */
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
      // Fall back to literals, because the application may wrap its database client in code that drops the values.
      const rows = await readLiteral();
      this.#bindsReads = false;
      return rows;
    }
  }

  async write(statement: (slots: WriteSlots) => string, transaction?: Transaction): Promise<void> {
    const values: (string | null)[] = [];
    const text = statement({
      ...this.#slots(this.driver.prepares === true ? values : null),
      bound: (value) => {
        values.push(value);
        return this.driver.dialect === 'mysql' ? '?' : `$${values.length}`;
      },
    });
    await this.driver.write(text, values, transaction);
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
