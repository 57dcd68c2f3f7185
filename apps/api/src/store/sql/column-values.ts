/** Converts between database column values and record fields. */

/** Converts a nullable DATETIME(3) to epoch milliseconds. */
export const msOrNull = (time: Date | null): number | null => (time === null ? null : time.getTime());

/** Decodes a nullable VARBINARY value as UTF-8. */
export const textOrNull = (bytes: Buffer | null): string | null =>
  bytes === null ? null : bytes.toString('utf8');

/** Converts a nullable BINARY value to hexadecimal. */
export const hexOrNull = (bytes: Buffer | null): string | null =>
  bytes === null ? null : bytes.toString('hex');

/** Encodes a nullable string as UTF-8, for a VARBINARY column. */
export const bytesOrNull = (text: string | null): Buffer | null =>
  text === null ? null : Buffer.from(text, 'utf8');

/** Inverts a mapping from names to stored numbers. */
export const namesByNumber = <Name extends string>(
  numbers: Readonly<Record<Name, number>>,
): ReadonlyMap<number, Name> =>
  // The cast is needed because `Object.keys` returns `string[]`.
  new Map((Object.keys(numbers) as Name[]).map((name) => [numbers[name], name]));
