import {
  allowsNull,
  capitalized,
  type Direction,
  isSchema,
  type JsonSchema,
  propertiesOf,
} from './openapi-schemas.js';

const largestInt32 = 2 ** 31 - 1;

const withSentence = ({ description = '', ...schema }: JsonSchema, sentence: string): JsonSchema => ({
  ...schema,
  // Start a new paragraph after a multi-line description, because it may end with a list.
  description: [description, sentence].join(description.includes('\n') ? '\n\n' : ' ').trim(),
});

/**
 * Merges a union such as "0, or 1000 to 9000" into one range. Code generators would turn the union into a class, and
 * validate only one of its alternatives.
 */
const withJoinedNumbers = (given: JsonSchema): JsonSchema => {
  const { anyOf = [], ...schema } = given;
  const only = anyOf.find((choice) => typeof choice.const === 'number');
  const range = anyOf.find(
    ({ type, minimum = -Infinity }) => type === 'integer' && minimum > Number(only?.const),
  );
  if (range === undefined) return given;
  const joined = withSentence(
    { ...range, minimum: Number(only?.const) },
    `${Number(only?.const)}, or at least ${range.minimum}.`,
  );
  const others = anyOf.filter((choice) => choice !== only && choice !== range);
  return others.length === 0 ? { ...joined, ...schema } : { ...schema, anyOf: [joined, ...others] };
};

/**
 * Allows unknown fields and enum values in a response schema. A later version may add some, which would otherwise make
 * generated clients throw.
 */
const opened = (given: JsonSchema): JsonSchema => {
  if (given.properties !== undefined) return { ...given, additionalProperties: true };
  const { enum: values, ...schema } = given;
  if (values === undefined) return given;
  const list = values.map((value) => `\`${String(value)}\``).join(', ');
  return withSentence(
    { ...schema, 'x-extensible-enum': values },
    `One of ${list}, or a value of a later version.`,
  );
};

/** Rewrites the top level of a schema so that code generators produce the right types. */
const forGenerators = (given: JsonSchema, direction: Direction): JsonSchema => {
  const { default: byDefault, ...plain } = withJoinedNumbers(given);
  let schema: JsonSchema = direction === 'output' ? opened(plain) : plain;
  // Move the default into the description. Otherwise generators make the field required, or always send the default.
  if (direction === 'input' && byDefault !== undefined && typeof byDefault !== 'object')
    schema = withSentence(schema, `Default: \`${JSON.stringify(byDefault)}\`.`);
  // Generators would turn a boolean constant into an enumeration of strings.
  if (typeof schema.const === 'boolean') {
    schema = withSentence(schema, `Never \`${String(!schema.const)}\`.`);
    delete schema.const;
  }
  if (Number.isInteger(schema.const)) schema.type = 'integer';
  if (schema.format === 'date-time' || schema.type === 'integer') delete schema.pattern;
  if (schema.type !== 'integer') return schema;
  schema.format = (schema.maximum ?? Infinity) <= largestInt32 ? 'int32' : 'int64';
  if (schema.minimum === Number.MIN_SAFE_INTEGER) delete schema.minimum;
  if (schema.maximum === Number.MAX_SAFE_INTEGER) delete schema.maximum;
  return schema;
};

/** Where a schema occurs. A schema that the contracts do not export is named after this place. */
interface Place {
  readonly direction: Direction;
  readonly parent: string;
  readonly member: string;
}

/**
 * Collects the schemas that become named components of the OpenAPI document. These are all object schemas, plus the
 * enums and unions of objects that the contracts export.
 */
export class SchemaComponents {
  private readonly byName = new Map<string, JsonSchema>();
  private readonly namesByContent = new Map<string, string>();

  /** The components, by name. */
  get all(): Record<string, JsonSchema> {
    return Object.fromEntries([...this.byName].sort(([left], [right]) => (left < right ? -1 : 1)));
  }

  /** Registers a schema's named parts as components, and returns the schema with `$ref`s in their place. */
  add(given: JsonSchema, place: Place): JsonSchema {
    const { title, description, ...schema } = forGenerators(given, place.direction);
    const content = this.withReferences(
      schema,
      title === undefined ? place : { ...place, parent: title, member: '' },
    );
    const isChoice =
      schema.enum !== undefined || (schema.anyOf ?? schema.oneOf)?.some(({ type }) => type === 'object');
    const isNamed = schema.properties !== undefined || (title !== undefined && isChoice === true);
    const described = description === undefined ? {} : { description };
    return { ...(isNamed ? this.referenceTo(content, place, title) : content), ...described };
  }

  private referenceTo(content: JsonSchema, { direction, parent, member }: Place, title?: string): JsonSchema {
    const key = JSON.stringify([title ?? member, content]);
    const name =
      this.namesByContent.get(key) ?? this.freeName(title ?? `${parent}${capitalized(member)}`, direction);
    this.namesByContent.set(key, name);
    this.byName.set(name, content);
    return { $ref: `#/components/schemas/${name}` };
  }

  /** Adds an optional request field, in a form that generated clients omit when it is unset. */
  private addOptional(given: JsonSchema, place: Place): JsonSchema {
    const added = this.add(given, place);
    // Without `x-omitempty`, oapi-codegen would send null for an unset field.
    if (allowsNull(given) || (given.type ?? given.anyOf) === undefined)
      return { ...added, 'x-omitempty': true };
    if (given.type !== 'array' && !isSchema(given.additionalProperties)) return added;
    // Wrap the type in `allOf`. Otherwise openapi-generator for Java sends an empty list or map for an unset field.
    const { description, ...container } = added;
    const member = `${place.member}${given.type === 'array' ? 'List' : 'Map'}`;
    const allOf = [this.referenceTo(container, { ...place, member })];
    return description === undefined ? { allOf } : { allOf, description };
  }

  private withReferences(schema: JsonSchema, place: Place): JsonSchema {
    const parent = `${place.parent}${capitalized(place.member)}`;
    const addMember = (part: JsonSchema, member: string) => this.add(part, { ...place, parent, member });
    const result = { ...schema };
    if (schema.properties !== undefined)
      result.properties = Object.fromEntries(
        propertiesOf(schema).map(([member, part]) => [
          member,
          place.direction === 'input' && schema.required?.includes(member) !== true
            ? this.addOptional(part, { ...place, parent, member })
            : addMember(part, member),
        ]),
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

  /** Picks an unused component name. If a request schema's name is taken, it gets a suffix, as in `BackoffInput`. */
  private freeName(wanted: string, direction: Direction): string {
    const base = direction === 'input' && this.byName.has(wanted) ? `${wanted}Input` : wanted;
    let name = base;
    for (let number = 2; this.byName.has(name); number += 1) name = `${base}${number}`;
    return name;
  }
}
