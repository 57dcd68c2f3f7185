import { Column, type ColumnOptions, getMetadataArgsStorage, type ValueTransformer } from 'typeorm';
import { namesByNumber } from '../sql/column-values.js';

/** Creates a TypeORM transformer that passes missing values through unchanged. */
const transformer = <Stored, Value>(
  from: (stored: Stored) => Value | null,
  to: (value: Value) => Stored,
): ValueTransformer => ({
  from: (stored: Stored | null) => (stored === null ? null : from(stored)),
  to: (value: Value | null | undefined) => (value === null || value === undefined ? value : to(value)),
});

/** The database's time, as the value of a column that is inserted or updated. */
export const databaseTime = (): string => 'NOW(3)';

/** DATETIME(3) in UTC, as milliseconds since 1970. */
export const milliseconds = transformer(
  (time: Date) => time.getTime(),
  (ms: number) => new Date(ms),
);
/** TINYINT or the result of a comparison, as a boolean. */
export const flag = transformer(
  (stored: number | string) => Number(stored) === 1,
  (value: boolean) => (value ? 1 : 0),
);
/** VARBINARY as text. */
export const utf8 = transformer(
  (bytes: Buffer) => bytes.toString('utf8'),
  (text: string) => Buffer.from(text, 'utf8'),
);
/** BINARY as hexadecimal digits. */
export const hexadecimal = transformer(
  (bytes: Buffer) => bytes.toString('hex'),
  (hex: string) => Buffer.from(hex, 'hex'),
);
/** An INT as decimal digits, the form of ids in the API. */
export const digits = transformer(String, (value: string) => value);
const decimal = transformer(Number, (value: number) => value);

const columnOf =
  (type: 'datetime' | 'tinyint' | 'varbinary' | 'binary' | 'bigint', use: ValueTransformer) =>
  (name: string, options: ColumnOptions = {}): PropertyDecorator =>
    Column({ name, type, transformer: use, ...options });

/** DATETIME(3), as milliseconds since 1970. */
export const TimeColumn = columnOf('datetime', milliseconds);
/** TINYINT, as a boolean. */
export const FlagColumn = columnOf('tinyint', flag);
/** A VARBINARY column that holds UTF-8 text, which the database therefore compares byte by byte. */
export const BytesTextColumn = columnOf('varbinary', utf8);
/** BINARY, as hexadecimal digits. */
export const HexColumn = columnOf('binary', hexadecimal);
/** BIGINT, as a number. Use it only for values within JavaScript's safe integer range. */
export const SafeBigintColumn = columnOf('bigint', decimal);

/** An enum column whose string values are stored as the given numbers. */
export const NumberedColumn = <Name extends string>(
  name: string,
  numbers: Readonly<Record<Name, number>>,
): PropertyDecorator => {
  const names = namesByNumber(numbers);
  const use = transformer(
    (stored: number) => names.get(stored) ?? null,
    (value: Name) => numbers[value],
  );
  return Column({ name, type: 'tinyint', transformer: use });
};

/** A TEXT column that holds JSON. Pass `parse` to validate on read, unless the value was validated when stored. */
export const JsonColumn = <Value>(
  name: string,
  parse: (json: unknown) => Value = (json) => json as Value,
  toStored: (value: Value) => unknown = (value) => value,
): PropertyDecorator =>
  Column({
    name,
    type: 'text',
    transformer: transformer(
      (text: string) => parse(JSON.parse(text)),
      (value: Value) => JSON.stringify(toStored(value)),
    ),
  });

/**
 * Maps the rows of hand-written statements to an entity, as TypeORM's repository would. {@link select} gives the list
 * of columns, and {@link entityOf} maps a row that has them.
 */
export class EntityRows<Instance extends object> {
  private readonly columns;
  private readonly afterLoad;

  constructor(private readonly entity: new () => Instance) {
    this.columns = getMetadataArgsStorage().filterColumns(entity);
    this.afterLoad = getMetadataArgsStorage()
      .filterListeners(entity)
      .filter(({ type }) => type === 'after-load');
  }

  /** Builds the SELECT list for the entity, with each column aliased to its property name. */
  select(alias: string): string {
    return this.columns
      .map(({ propertyName, options }) => {
        const { query }: { query?: (alias: string) => string } = options;
        return `${query?.(alias) ?? `${alias}.${options.name ?? propertyName}`} AS \`${propertyName}\``;
      })
      .join(', ');
  }

  readonly entityOf = (row: Readonly<Record<string, unknown>>): Instance => {
    const instance = new this.entity();
    for (const { propertyName, options } of this.columns) {
      const { transformer: use } = options;
      const stored = row[propertyName];
      const value: unknown = use === undefined || Array.isArray(use) ? stored : use.from(stored);
      Reflect.set(instance, propertyName, value);
    }
    for (const { propertyName } of this.afterLoad)
      Reflect.apply(Reflect.get(instance, propertyName) as () => void, instance, []);
    return instance;
  };
}
