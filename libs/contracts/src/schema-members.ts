/** Reads the members of a schema, so that no list of their names is kept by hand. */
import { z } from 'zod';

type Schema = z.core.$ZodType;

/** A schema, and what its defaults, nulls and transformations wrap, from the outside in. */
const layersOf = (schema: Schema): Schema[] => {
  if (schema instanceof z.ZodPipe) return [schema, ...layersOf(schema.in)];
  const isWrapper =
    schema instanceof z.ZodDefault ||
    schema instanceof z.ZodPrefault ||
    schema instanceof z.ZodOptional ||
    schema instanceof z.ZodNullable;
  return isWrapper ? [schema, ...layersOf(schema.unwrap())] : [schema];
};

/** What a request gives for a member. */
export type MemberKind = 'integer' | 'boolean' | 'text' | 'other';

const kindOf = (schema: Schema | undefined): MemberKind => {
  if (schema instanceof z.ZodNumber && schema.format === 'safeint') return 'integer';
  if (schema instanceof z.ZodBoolean) return 'boolean';
  return schema instanceof z.ZodString ? 'text' : 'other';
};

/** The paths of the innermost members, such as `backoff.maxMs`: all of them, or those of one kind. */
export const memberPaths = ({ shape }: { readonly shape: z.ZodRawShape }, kind?: MemberKind): string[] =>
  Object.entries(shape).flatMap(([name, member]) => {
    const inner = layersOf(member).at(-1);
    if (inner instanceof z.ZodObject) return memberPaths(inner, kind).map((path) => `${name}.${path}`);
    return kind === undefined || kindOf(inner) === kind ? [name] : [];
  });

/** A response of a later release without the members that a schema does not have, and their paths. It checks no value. */
export const splitUnknown = (schema: Schema, value: unknown): { known: unknown; unknownPaths: string[] } => {
  const unknownPaths: string[] = [];
  const knownOf = (of: Schema, part: unknown, path: string): unknown => {
    const inner = layersOf(of).at(-1);
    if (inner instanceof z.ZodArray && Array.isArray(part))
      return part.map((item, index) => knownOf(inner.element, item, `${path}${index}.`));
    if (!(inner instanceof z.ZodObject) || typeof part !== 'object' || part === null) return part;
    const members = new Map(Object.entries<Schema>(inner.shape));
    return Object.fromEntries(
      Object.entries(part).flatMap(([name, member]) => {
        const memberSchema = members.get(name);
        if (memberSchema !== undefined) return [[name, knownOf(memberSchema, member, `${path}${name}.`)]];
        unknownPaths.push(path + name);
        return [];
      }),
    );
  };
  return { known: knownOf(schema, value, ''), unknownPaths };
};

type Members = z.ZodRecord<z.ZodString, z.ZodUnknown>;

type PatchShape<Shape extends z.ZodRawShape> = {
  [Name in keyof Shape]: NonNullable<z.input<Shape[Name]>> extends Record<string, unknown>
    ? null extends z.input<Shape[Name]>
      ? z.ZodNullable<Members>
      : Members
    : z.ZodUnknown;
};

const patchMember = (member: Schema): z.ZodType => {
  const layers = layersOf(member);
  if (!layers.some((layer) => layer instanceof z.ZodObject || layer instanceof z.ZodRecord))
    return z.unknown();
  const members = z.record(z.string(), z.unknown());
  return layers.some((layer) => layer instanceof z.ZodNullable) ? members.nullable() : members;
};

/** The members of a patch. Values are validated after the merge, so it only requires that an object stays an object. */
export const patchShapeOf = <Shape extends z.ZodRawShape>(shape: Shape) =>
  Object.fromEntries(
    Object.entries(shape).map(([name, member]) => [name, patchMember(member)]),
  ) as PatchShape<Shape>;
