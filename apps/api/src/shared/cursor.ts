import { Injectable } from '@nestjs/common';
import { queueName } from '@spool/contracts';
import { z } from 'zod';
import { decrypt, encrypt } from './encryption.js';
import { validationFailed } from './spool-error.js';

/** Parses one value of a cursor. Returns null if the text is malformed. */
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

/** A non-negative integer in the same range as an id. */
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

/** Cursors are padded to a multiple of this length before encryption, so that their length reveals nothing. */
const blockCharacters = 48;

const parseJson = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
};

/**
 * Encrypts list positions into cursors, with a key that all replicas share. Encryption keeps a cursor from leaking
 * anything about items that the caller may not see. A cursor is valid only for the same list and filters.
 */
@Injectable()
export class Cursors {
  /** `key` has 32 bytes. */
  constructor(private readonly key: Buffer) {}

  /**
   * Decodes the query's cursor, and returns a {@link ListPage} for building the response. Throws `validation_failed` if
   * the cursor is for another list or filter.
   */
  page<const Position extends readonly (string | number)[]>(
    list: string,
    query: ListQuery,
    shape: { readonly [Index in keyof Position]: CursorValue<Position[Index]> },
  ): ListPage<Position> {
    return new ListPage({ cursors: this, scope: scopeOf(list, query) }, query, shape);
  }

  /** Encrypts a position. Equal positions give equal cursors, because the nonce is derived from the plaintext. */
  seal(scope: string, texts: readonly string[]): string {
    const text = JSON.stringify(texts);
    const plain = text.padEnd(Math.ceil(text.length / blockCharacters) * blockCharacters);
    return encrypt(this.key, scope, plain).toString('base64url');
  }

  /** Decrypts a cursor. Returns null if it is invalid or belongs to another scope. */
  open(scope: string, cursor: string): readonly string[] | null {
    const plain = decrypt(this.key, scope, Buffer.from(cursor, 'base64url'));
    return plain === null ? null : (cursorSchema.safeParse(parseJson(plain)).data ?? null);
  }
}

/** A page of a list: the position that it starts after, and the cursor of the page after it. */
export class ListPage<const Position extends readonly (string | number)[]> {
  /** The position that the page starts after; null for the first page. */
  readonly after: Position | null;
  /** How many rows to read: the page size plus one, to detect whether there is a next page. */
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

  /**
   * Builds the page from the rows that were read. If a search stopped early, the next page starts after `searchedTo`.
   */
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
    // The cast is safe, because each element comes from its parser in `shape`. `map` just loses the tuple type.
    if (texts.length === shape.length && !position.includes(null)) return position as Position;
    const message = 'This cursor is not from this list with these filters: start without one.';
    throw validationFailed([{ path: '/cursor', message }]);
  }
}

/** Identifies a list and its filters, regardless of the order of the filters. */
const scopeOf = (list: string, { limit: _limit, cursor: _cursor, ...filters }: ListQuery): string =>
  JSON.stringify(Object.entries({ list, ...filters }).sort(([left], [right]) => (left < right ? -1 : 1)));
