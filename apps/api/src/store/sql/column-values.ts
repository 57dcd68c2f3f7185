/** Converts between the values of columns and those of records. */

/** Milliseconds since 1970 of a DATETIME(3) that may be absent. */
export const msOrNull = (time: Date | null): number | null => (time === null ? null : time.getTime());

/** The text of a VARBINARY column that may be absent. */
export const textOrNull = (bytes: Buffer | null): string | null =>
  bytes === null ? null : bytes.toString('utf8');

/** The hexadecimal digits of a BINARY column that may be absent. */
export const hexOrNull = (bytes: Buffer | null): string | null =>
  bytes === null ? null : bytes.toString('hex');

/** A text's bytes for a VARBINARY column, or null. */
export const bytesOrNull = (text: string | null): Buffer | null =>
  text === null ? null : Buffer.from(text, 'utf8');

/** The names that rows store as numbers, by number. */
export const namesByNumber = <Name extends string>(
  numbers: Readonly<Record<Name, number>>,
): ReadonlyMap<number, Name> =>
  // Object.keys has the type string[].
  new Map((Object.keys(numbers) as Name[]).map((name) => [numbers[name], name]));
