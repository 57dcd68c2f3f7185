import type { z } from 'zod';
import {
  allowsNull,
  describeSchema,
  isSchema,
  type JsonSchema,
  propertiesOf,
  withoutNull,
} from './openapi-schemas.js';

const orNull = (schema: JsonSchema): JsonSchema => {
  if (schema.type === undefined && schema.anyOf === undefined) return schema;
  return { anyOf: [...(schema.anyOf ?? [schema]), { type: 'null' }] };
};

/** The schema with other members and values of a map. It has lost its name, since it is another schema. */
const withMembers = (
  schema: JsonSchema,
  change: (member: JsonSchema, name?: string) => JsonSchema,
): JsonSchema => {
  if (schema.type !== 'object') return schema;
  const { title: _title, ...object } = schema;
  if (isSchema(schema.additionalProperties))
    object.additionalProperties = change(schema.additionalProperties);
  if (schema.properties !== undefined)
    object.properties = Object.fromEntries(
      propertiesOf(schema).map(([name, member]) => [name, change(member, name)]),
    );
  return object;
};

/**
 * A setting as a patch changes it: no member is required or has a default. Null is a value where the setting has it,
 * and removes any optional part of a setting that `isRemovable`.
 */
const patchOf = (setting: JsonSchema, isRemovable: boolean, isRequired = false): JsonSchema => {
  const { default: _default, required = [], ...value } = withoutNull(setting);
  const patch = withMembers(value, (member, name = '') =>
    patchOf(member, isRemovable, required.includes(name)),
  );
  return allowsNull(setting) || (isRemovable && !isRequired) ? orNull(patch) : patch;
};

const withoutAnyNull = (schema: JsonSchema): JsonSchema => withMembers(withoutNull(schema), withoutAnyNull);

/**
 * The body of a PATCH, by media type. One beside a PUT is validated after its merge, so that `whole` has the types of its
 * members. Generators take the first form, which has no null: some send null for every member that allows it and is not
 * set, and would so remove a queue's limits.
 */
export const describePatch = (body: z.ZodType, whole: z.ZodType | undefined): Record<string, JsonSchema> => {
  const { title, ...patch } = describeSchema(body, 'input');
  if (whole !== undefined) {
    const settings = new Map(propertiesOf(describeSchema(whole, 'input')));
    patch.properties = Object.fromEntries(
      propertiesOf(patch).map(([name, member]) => [
        name,
        patchOf(settings.get(name) ?? member, allowsNull(member)),
      ]),
    );
  }
  const named = (schema: JsonSchema, end = ''): JsonSchema =>
    title === undefined ? schema : { ...schema, title: title + end };
  const plain = withoutAnyNull(patch);
  if (JSON.stringify(plain) === JSON.stringify(patch)) return { 'application/json': named(patch) };
  return { 'application/json': named(plain), 'application/merge-patch+json': named(patch, 'WithNulls') };
};
