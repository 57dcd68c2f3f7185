/** The tables of task fields and queue settings in docs/reference, from the built contracts. */
import * as contracts from '@spool/contracts';
import { z } from 'zod';
import { code, listOf, markdownTable } from './markdown.ts';

interface Schema {
  type?: string | string[];
  anyOf?: Schema[];
  const?: unknown;
  enum?: unknown[];
  format?: string;
  items?: Schema;
  properties?: Record<string, Schema>;
  required?: string[];
  minimum?: number;
  exclusiveMinimum?: number;
  maximum?: number;
  default?: unknown;
  description?: string;
}

type Choice = Omit<Schema, 'type'> & { type: string | undefined };

interface Field {
  name: string;
  schema: Schema;
  isRequired: boolean;
}

const jsonSchemaOf = (schema: z.ZodType, io: 'input' | 'output'): Schema =>
  z.toJSONSchema(schema, { io, unrepresentable: 'any' }) as Schema;

/** The forms that a value can have, each with one type. */
const choicesOf = (schema: Schema): Choice[] =>
  schema.anyOf?.flatMap(choicesOf) ?? [schema.type].flat().map((type) => ({ ...schema, type }));

const units: [ms: number, unit: string][] = [
  [86_400_000, 'day'],
  [3_600_000, 'hour'],
  [60_000, 'minute'],
  [1_000, 'second'],
];

const durationOf = (ms: number): string => {
  const [size, unit] = units.find(([unitMs]) => ms % unitMs === 0) ?? [1, 'millisecond'];
  return new Intl.NumberFormat('en', { style: 'unit', unit, unitDisplay: 'long' }).format(ms / size);
};

const isDuration = (name: string, value: unknown): boolean =>
  name.endsWith('Ms') && typeof value === 'number' && value > 0;

const rangeOf = (
  name: string,
  { minimum, exclusiveMinimum, maximum = Number.MAX_SAFE_INTEGER }: Choice,
): string => {
  if (maximum === Number.MAX_SAFE_INTEGER) return '';
  const shown = (value: number) => (isDuration(name, value) ? durationOf(value) : value.toLocaleString('en'));
  return minimum === undefined
    ? ` above ${exclusiveMinimum}, up to ${shown(maximum)}`
    : ` from ${shown(minimum)} to ${shown(maximum)}`;
};

const namesOfChoice = (name: string, choice: Choice): string[] => {
  if (choice.const !== undefined) return [code(choice.const)];
  if (choice.enum !== undefined) return choice.enum.map(code);
  if (choice.format === 'date-time') return ['time'];
  if (choice.type === 'array') return [`list of ${choicesOf(choice.items ?? {})[0]?.type}s`];
  if (choice.type === undefined) return ['any JSON'];
  return [
    (name.endsWith('Ms') && choice.type === 'integer' ? 'duration' : choice.type) + rangeOf(name, choice),
  ];
};

const typeOf = ({ name, schema }: Field, { showsNull }: { showsNull: boolean }): string =>
  listOf(
    choicesOf(schema)
      .filter(({ type }) => showsNull || type !== 'null')
      .flatMap((choice) => namesOfChoice(name, choice)),
  );

const descriptionOf = ({ name, schema }: Field): string => {
  const description = schema.description ?? choicesOf(schema)[0]?.description;
  if (description === undefined)
    throw new Error(`The field "${name}" needs a description in libs/contracts.`);
  return description;
};

/** The fields of an object, each followed by its own fields where `isOpened` says so. */
const fieldsOf = (
  object: Pick<Schema, 'properties' | 'required'>,
  isOpened: (name: string) => boolean = () => false,
  prefix = '',
): Field[] =>
  Object.entries(object.properties ?? {}).flatMap(([key, schema]) => {
    const name = prefix + key;
    const inner = isOpened(name) ? fieldsOf(choicesOf(schema)[0] ?? {}, isOpened, `${name}.`) : [];
    return [{ name, schema, isRequired: object.required?.includes(key) === true }, ...inner];
  });

const defaultOf = ({ name, schema, isRequired }: Field): string => {
  if (isRequired) return 'required';
  if (schema.default === undefined) return 'not set';
  return (
    code(schema.default) +
    (isDuration(name, schema.default) ? ` (${durationOf(Number(schema.default))})` : '')
  );
};

/** In a request, null only means that a field is left out. */
const requestTable = (schema: z.ZodType): string =>
  markdownTable(
    ['field', 'type', 'meaning'],
    fieldsOf(jsonSchemaOf(schema, 'input')).map((field) => [
      code(field.name),
      typeOf(field, { showsNull: false }) + (field.isRequired ? ', required' : ''),
      descriptionOf(field) +
        (field.schema.default === undefined ? '' : ` The default is ${defaultOf(field)}.`),
    ]),
  );

const responseTable = (schema: z.ZodType, isOpened?: (name: string) => boolean): string =>
  markdownTable(
    ['field', 'type', 'meaning'],
    fieldsOf(jsonSchemaOf(schema, 'output'), isOpened).map((field) => [
      code(field.name),
      typeOf(field, { showsNull: true }) + (field.isRequired ? '' : ', optional'),
      descriptionOf(field),
    ]),
  );

const guides = {
  '[retries](../guides/retries-and-dead-tasks.md)': ['maxAttempts', 'backoff', 'deadLetter'],
  '[disk space](../performance.md#disk-space)': ['retention'],
  '[leases](../concepts.md#leases)': ['keepaliveTimeoutMs'],
  '[timeouts](../guides/stopping-tasks.md#set-a-timeout-for-tasks-that-run-too-long)': ['maxRunMs'],
  '[deduplication](../guides/deduplication.md)': ['dedupWindowMs'],
  '[priorities and limits](../guides/priorities-and-limits.md)': ['ordering', 'limits', 'inheritPriority'],
  '[order and holds](../guides/order-and-holds.md)': ['retryOrder', 'onDeath'],
  '[expiry](../guides/expiry.md)': ['ttlMs', 'onExpiry'],
  '[breaker](../guides/breaker.md)': ['breaker'],
  '[hot threads](../guides/hot-threads.md)': ['lookahead'],
  '[push](../guides/push.md)': ['push'],
  '[threads](../concepts.md#threads)': ['threadScope'],
  '[console](console.md)': ['description'],
};

/** A nested field shares the guide of its setting, whose row comes before it. */
const guideOf = ({ name: setting }: Field): string => {
  if (setting.includes('.')) return '';
  const [guide] = Object.entries(guides).find(([, settings]) => settings.includes(setting)) ?? [];
  if (guide === undefined)
    throw new Error(`The setting "${setting}" needs a guide in tools/manual/field-tables.ts.`);
  return guide;
};

export const queueSettingsTable = () =>
  markdownTable(
    ['setting', 'type', 'default', 'meaning', 'guide'],
    fieldsOf(jsonSchemaOf(contracts.queueConfiguration, 'input'), (name) => name !== 'limits.perKey').map(
      (field) => [
        code(field.name),
        typeOf(field, { showsNull: field.schema.default === null }),
        defaultOf(field),
        descriptionOf(field),
        guideOf(field),
      ],
    ),
  );

const addedByGet = z.object(
  Object.fromEntries(
    Object.entries(contracts.taskDetail.shape).filter(([name]) => !(name in contracts.task.shape)),
  ),
);

/** Only names the fields whose rows the table of a stored task already has. */
function leasedTaskFields() {
  const described = new Set(responseTable(contracts.task).match(/^\| `.*/gm));
  const rows = responseTable(contracts.leasedTask).split('\n');
  const names = rows.filter((row) => described.has(row)).map((row) => row.split(' ')[1] ?? '');
  const list = new Intl.ListFormat('en-GB').format(names);
  const table = rows.filter((row) => !described.has(row)).join('\n');
  return `${table}\n\nThe task also has these fields, [as described above](#a-task-as-the-api-returns-it): ${list}.`;
}

export const taskFieldTables = () => ({
  enqueue: requestTable(contracts.newTask),
  task: responseTable(contracts.task, (name) => name === 'lease'),
  detail: responseTable(addedByGet),
  attempt: responseTable(contracts.taskAttempt),
  dequeue: requestTable(contracts.dequeueRequest),
  leased: leasedTaskFields(),
});
