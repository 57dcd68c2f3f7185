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

/** Applies `change` to the members of an object, or the values of a map. The result is a new schema without a title. */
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
 * Derives the PATCH schema of a setting from its full schema, by dropping all `required` lists and defaults. Null stays
 * allowed wherever it was. With `isRemovable`, every optional field also accepts null, which removes the field.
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
 * Returns a map from media type to the schema of a PATCH body. If the path also has a PUT, the field types come from
 * the PUT's body (`whole`), because a patch is validated only after it is merged into the full configuration.
 *
 * In a patch, null removes a setting. Some generated clients send null for every unset nullable field, and would thus
 * remove settings such as a queue's limits. Code generators use the first media type, so its schema forbids null.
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
