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

export const allowsNull = ({ type, anyOf = [] }: JsonSchema): boolean =>
  [type].flat().includes('null') || anyOf.some(allowsNull);

export const withoutNull = ({ anyOf, ...schema }: JsonSchema): JsonSchema => {
  const [onlyType, ...others] = [schema.type ?? []].flat().filter((type) => type !== 'null');
  if (anyOf === undefined)
    return onlyType === undefined || others.length > 0 ? schema : { ...schema, type: onlyType };
  const choices = anyOf.filter(({ type }) => type !== 'null');
  return choices.length === 1 ? { ...choices[0], ...schema } : { anyOf: choices, ...schema };
};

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
      if (direction === 'output' && def.type === 'pipe' && def.out._zod.def.type === 'transform') {
        const input = describeSchema(def.in, direction);
        Object.assign(jsonSchema, z.safeParse(zodSchema, null).data === null ? input : withoutNull(input));
      }
      const title = exportedNames.get(zodSchema);
      if (title !== undefined) jsonSchema.title = title;
    },
  });
  return described;
};
