import * as contracts from '@spool/contracts';
import { z } from 'zod';

/** A JSON Schema of draft 2020-12, as OpenAPI 3.1 uses it. */
export type JsonSchema = z.core.JSONSchema.BaseSchema;

/** Whether a schema describes a request or a response. */
export type Direction = 'input' | 'output';

/** A name with a capital first letter. */
export const capitalized = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

/** The export `newTask` of the contracts is the component `NewTask`. */
const exportedNames = new Map<unknown, string>(
  Object.entries(contracts).map(([name, value]) => [value, capitalized(name)]),
);

/** Whether a keyword holds one schema, and not a list or a boolean. */
export const isSchema = (value: unknown): value is JsonSchema =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The members of an object's schema. */
export const propertiesOf = ({ properties = {} }: JsonSchema): [string, JsonSchema][] =>
  Object.entries(properties).map(([name, property]) => [name, isSchema(property) ? property : {}]);

/**
 * The schema without references; `title` marks its exported parts. The output of a transformation is described by its
 * input: JSON Schema cannot describe functions.
 */
export const describeSchema = (schema: z.core.$ZodType, direction: Direction): JsonSchema => {
  const { $schema: _, ...described } = z.toJSONSchema(schema, {
    target: 'draft-2020-12',
    io: direction,
    unrepresentable: 'any',
    override: ({ zodSchema, jsonSchema }) => {
      const { def } = zodSchema._zod;
      if (direction === 'output' && def.type === 'pipe' && def.out._zod.def.type === 'transform')
        Object.assign(jsonSchema, describeSchema(def.in, direction));
      const title = exportedNames.get(zodSchema);
      if (title !== undefined) jsonSchema.title = title;
    },
  });
  return described;
};

/** The JSON Merge Patch (RFC 7396) of a schema: no member is required, and null resets those that `isNullable` names. */
export const mergePatchOf = (
  schema: JsonSchema,
  isNullable: (name: string) => boolean = () => true,
): JsonSchema => {
  const { default: _default, ...value } = schema;
  if (schema.properties === undefined) return value;
  const { title: _title, required: _required, ...object } = value;
  const members = propertiesOf(schema).map(([name, property]): [string, JsonSchema] => {
    const patch = mergePatchOf(property);
    return [name, isNullable(name) ? orNull(patch) : patch];
  });
  return { ...object, properties: Object.fromEntries(members) };
};

const orNull = (schema: JsonSchema): JsonSchema => {
  if (schema.type === undefined && schema.anyOf === undefined) return schema;
  return { anyOf: [...(schema.anyOf ?? [schema]).filter(({ type }) => type !== 'null'), { type: 'null' }] };
};

const largestInt32 = 2 ** 31 - 1;

/** One level of a schema in the form from which generators make the right types. */
const forGenerators = (given: JsonSchema, direction: Direction): JsonSchema => {
  const { default: byDefault, ...schema } = given;
  // Generators make a member with a default a required one.
  if (direction === 'input' && byDefault !== undefined && typeof byDefault !== 'object')
    schema.description = `${schema.description ?? ''} Default: \`${JSON.stringify(byDefault)}\`.`.trim();
  // A later version may add members to a response.
  if (direction === 'output' && schema.additionalProperties === false) delete schema.additionalProperties;
  if (Number.isInteger(schema.const)) schema.type = 'integer';
  if (schema.format === 'date-time' || schema.type === 'integer') delete schema.pattern;
  if (schema.type !== 'integer') return schema;
  schema.format = (schema.maximum ?? Infinity) <= largestInt32 ? 'int32' : 'int64';
  if (schema.minimum === Number.MIN_SAFE_INTEGER) delete schema.minimum;
  if (schema.maximum === Number.MAX_SAFE_INTEGER) delete schema.maximum;
  return schema;
};

/** The place of a schema, which names it unless the contracts export it. */
export interface Place {
  readonly direction: Direction;
  readonly parent: string;
  readonly member: string;
}

/** Collects the named schemas of a document: every object, and every exported enumeration and union of objects. */
export class SchemaComponents {
  private readonly byName = new Map<string, JsonSchema>();
  private readonly namesByContent = new Map<string, string>();

  /** The components, by name. */
  get all(): Record<string, JsonSchema> {
    return Object.fromEntries([...this.byName].sort(([left], [right]) => (left < right ? -1 : 1)));
  }

  /** The schema with references in place of its named parts, which become components. */
  add(given: JsonSchema, place: Place): JsonSchema {
    const { title, description, ...schema } = forGenerators(given, place.direction);
    const name = title ?? `${place.parent}${capitalized(place.member)}`;
    const content = this.withReferences(
      schema,
      title === undefined ? place : { ...place, parent: title, member: '' },
    );
    const isChoice =
      schema.enum !== undefined || (schema.anyOf ?? schema.oneOf)?.some(({ type }) => type === 'object');
    const isNamed = schema.properties !== undefined || (title !== undefined && isChoice === true);
    const described = description === undefined ? {} : { description };
    if (!isNamed) return { ...content, ...described };
    const key = JSON.stringify([title ?? place.member, content]);
    const known = this.namesByContent.get(key) ?? this.freeName(name, place.direction);
    this.namesByContent.set(key, known);
    this.byName.set(known, content);
    return { $ref: `#/components/schemas/${known}`, ...described };
  }

  private withReferences(schema: JsonSchema, place: Place): JsonSchema {
    const parent = `${place.parent}${capitalized(place.member)}`;
    const addMember = (part: JsonSchema, member: string) => this.add(part, { ...place, parent, member });
    const result = { ...schema };
    if (schema.properties !== undefined)
      result.properties = Object.fromEntries(
        propertiesOf(schema).map(([name, part]) => [name, addMember(part, name)]),
      );
    if (isSchema(schema.items)) result.items = addMember(schema.items, 'item');
    if (isSchema(schema.additionalProperties))
      result.additionalProperties = addMember(schema.additionalProperties, 'value');
    for (const keyword of ['anyOf', 'oneOf'] as const) {
      const choices = schema[keyword];
      if (choices !== undefined) result[keyword] = choices.map((choice) => addMember(choice, 'value'));
    }
    return result;
  }

  /** A schema that differs between responses and requests is two components, such as `Backoff` and `BackoffInput`. */
  private freeName(wanted: string, direction: Direction): string {
    const base = direction === 'input' && this.byName.has(wanted) ? `${wanted}Input` : wanted;
    let name = base;
    for (let number = 2; this.byName.has(name); number += 1) name = `${base}${number}`;
    return name;
  }
}
