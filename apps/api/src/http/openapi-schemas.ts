import * as contracts from '@spool/contracts';
import { z } from 'zod';

/** A JSON Schema of draft 2020-12, as OpenAPI 3.1 uses it. */
export type JsonSchema = z.core.JSONSchema.BaseSchema;

/** Whether a schema describes a request or a response. */
export type Direction = 'input' | 'output';

export const capitalized = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

/** A map from each exported schema to its component name. For example, `newTask` becomes `NewTask`. */
const exportedNames = new Map<unknown, string>(
  Object.entries(contracts).map(([name, value]) => [value, capitalized(name)]),
);

/** Whether the value of a JSON Schema keyword, such as `items`, is a single schema rather than a list or a boolean. */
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
 * Converts a Zod schema to JSON Schema without references. Parts that the contracts export get a `title`. A transform
 * is described by its input type, because JSON Schema cannot describe functions.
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
