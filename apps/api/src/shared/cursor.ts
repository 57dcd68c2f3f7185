import { Injectable } from '@nestjs/common';
import { queueName } from '@spool/contracts';
import { z } from 'zod';
import { decrypt, encrypt } from './encryption.js';
import { validationFailed } from './spool-error.js';

/** Parses a value in a cursor; null for a text of another form. */
export type CursorValue<Value> = (text: string) => Value | null;

const largestId = 9_223_372_036_854_775_807n;
const latestMs = Date.parse('9999-12-31T23:59:59.999Z');

/** Accepts a text that matches a pattern. */
export const textValue =
  (form: RegExp): CursorValue<string> =>
  (text) =>
    form.test(text) ? text : null;

/** A task id: a BIGINT. */
export const idValue: CursorValue<string> = (text) =>
  /^(0|[1-9][0-9]{0,18})$/.test(text) && BigInt(text) <= largestId ? text : null;

/** A number as large as an id. */
export const numberValue: CursorValue<number> = (text) => (idValue(text) === null ? null : Number(text));

/** A time in milliseconds: a DATETIME. */
export const timeValue: CursorValue<number> = (text) =>
  /^[0-9]{1,15}$/.test(text) && Number(text) <= latestMs ? Number(text) : null;

/** The name of a queue. */
export const queueNameValue: CursorValue<string> = (text) => queueName.safeParse(text).data ?? null;

/** A key in hexadecimal digits. */
export const hexValue = textValue(/^[0-9a-f]{1,64}$/);

/** The filters of a list, with the size of a page and the cursor from the page before. */
type ListQuery = Readonly<Record<string, unknown>> & {
  readonly limit: number;
  readonly cursor?: string | undefined;
};

const cursorSchema = z.array(z.string());

/** Plain texts are padded to a multiple of this, so that the length of a cursor reveals nothing. */
const blockCharacters = 48;

const parseJson = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
};

/**
 * Encrypts positions in lists with a key that all replicas have, so that a cursor reveals nothing to its holder, not
 * even about an item that the list hides. A cursor is valid only for its list and its filters.
 */
@Injectable()
export class Cursors {
  /** `key` has 32 bytes. */
  constructor(private readonly key: Buffer) {}

  /**
   * The page of a list that a query asks for. Throws `validation_failed` for a cursor of another list or other filters.
   */
  page<const Position extends readonly (string | number)[]>(
    list: string,
    query: ListQuery,
    shape: { readonly [Index in keyof Position]: CursorValue<Position[Index]> },
  ): ListPage<Position> {
    return new ListPage({ cursors: this, scope: scopeOf(list, query) }, query, shape);
  }

  /** Encrypts the texts of a position. The same position has the same cursor, as the nonce is made from the text. */
  seal(scope: string, texts: readonly string[]): string {
    const text = JSON.stringify(texts);
    const plain = text.padEnd(Math.ceil(text.length / blockCharacters) * blockCharacters);
    return encrypt(this.key, scope, plain).toString('base64url');
  }

  /** The texts of a position; null for a text that is no cursor of this scope. */
  open(scope: string, cursor: string): readonly string[] | null {
    const plain = decrypt(this.key, scope, Buffer.from(cursor, 'base64url'));
    return plain === null ? null : (cursorSchema.safeParse(parseJson(plain)).data ?? null);
  }
}

/** A page of a list: the position that it starts after, and the cursor of the page after it. */
export class ListPage<const Position extends readonly (string | number)[]> {
  /** The position that the page starts after; null for the first page. */
  readonly after: Position | null;
  /** The rows to read: one more than the page holds shows that the list continues. */
  readonly rows: number;

  /** Throws `validation_failed` for a cursor that this list with these filters did not return. */
  constructor(
    private readonly source: { readonly cursors: Cursors; readonly scope: string },
    private readonly query: ListQuery,
    shape: { readonly [Index in keyof Position]: CursorValue<Position[Index]> },
  ) {
    this.rows = query.limit + 1;
    this.after = query.cursor === undefined ? null : this.parse(query.cursor, shape);
  }

  /** The cursor of a page that starts after a position. */
  cursorAt(position: Position): string {
    return this.source.cursors.seal(this.source.scope, position.map(String));
  }

  /** The page of the rows that were read. A search that ended early continues after `searchedTo`. */
  of<Row, Item>(
    rows: readonly Row[],
    toItem: (row: Row) => Item,
    positionOf: (row: Row) => Position,
    searchedTo: Position | null = null,
  ): { items: Item[]; nextCursor: string | null } {
    const shown = rows.slice(0, this.query.limit);
    const last = shown.at(-1);
    const end = rows.length < this.rows || last === undefined ? searchedTo : positionOf(last);
    return {
      items: shown.map((row) => toItem(row)),
      nextCursor: end === null ? null : this.cursorAt(end),
    };
  }

  private parse(cursor: string, shape: readonly CursorValue<string | number>[]): Position {
    const texts = this.source.cursors.open(this.source.scope, cursor) ?? [];
    const position: readonly unknown[] = shape.map((parse, index) => parse(texts[index] ?? ''));
    // The parsers of the shape make the members; a mapped type keeps no tuple.
    if (texts.length === shape.length && !position.includes(null)) return position as Position;
    const message = 'This cursor is not from this list with these filters: start without one.';
    throw validationFailed([{ path: '/cursor', message }]);
  }
}

/** A list and its filters, in any order. */
const scopeOf = (list: string, { limit: _limit, cursor: _cursor, ...filters }: ListQuery): string =>
  JSON.stringify(Object.entries({ list, ...filters }).sort(([left], [right]) => (left < right ? -1 : 1)));
