interface Schema {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly 'x-extensible-enum'?: readonly unknown[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema | boolean;
  readonly [keyword: string]: unknown;
}

interface Message {
  readonly $ref?: string;
  readonly required?: boolean;
  readonly content?: Readonly<Record<string, { readonly schema?: Schema }>>;
  readonly headers?: Readonly<Record<string, unknown>>;
  'x-max-bytes'?: number;
}

interface Parameter {
  readonly $ref?: string;
  readonly name: string;
  readonly in: string;
  readonly required?: boolean;
  readonly schema: Schema;
}

interface Operation {
  readonly operationId: string;
  readonly security?: readonly object[];
  readonly parameters?: readonly Parameter[];
  readonly requestBody?: Message;
  readonly responses: Readonly<Record<string, Message>>;
}

/** The parts of an OpenAPI document on which a program depends. */
export interface OpenApi {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: Readonly<Record<string, Readonly<Record<string, object>>>>;
}

/** The operations by method and path. */
export const operationsOf = ({ paths }: OpenApi): Map<string, Operation> =>
  new Map(
    Object.entries(paths).flatMap(([path, methods]) =>
      Object.entries(methods).map(
        ([method, operation]) => [`${method.toUpperCase()} ${path}`, operation] as const,
      ),
    ),
  );

const resolve = <Part extends { readonly $ref?: string }>({ components }: OpenApi, part: Part): Part => {
  if (part.$ref === undefined) return part;
  const [, , section = '', name = ''] = part.$ref.split('/');
  const found = components[section]?.[name];
  if (found === undefined) throw new Error(`The document lacks ${part.$ref}.`);
  return found as Part;
};

/** A schema as a list of alternatives with at most one type each. */
const alternativesOf = (document: OpenApi, given: Schema): Schema[] => {
  const schema = resolve(document, given);
  const choices = schema.anyOf ?? schema.oneOf ?? (schema.allOf?.length === 1 ? schema.allOf : undefined);
  if (choices !== undefined) return choices.flatMap((choice) => alternativesOf(document, choice));
  return typeof schema.type === 'object' ? schema.type.map((type) => ({ ...schema, type })) : [schema];
};

const isOfType = ({ type, const: only }: Schema, wider: Schema): boolean =>
  (wider.type === 'integer' && Number.isInteger(only)) ||
  wider.type === undefined ||
  wider.type === type ||
  (wider.type === 'number' && type === 'integer');

const valuesOf = (schema: Schema): readonly unknown[] | undefined =>
  'const' in schema ? [schema.const] : (schema.enum ?? schema['x-extensible-enum']);

const lowerBounds = ['minimum', 'exclusiveMinimum', 'minLength', 'minItems'];
const upperBounds = ['maximum', 'exclusiveMaximum', 'maxLength', 'maxItems'];

/** The keywords of one level that refuse a value which the released schema accepts. */
const narrowings = (released: Schema, current: Schema): string[] => {
  const only = typeof released.const === 'number' ? released.const : undefined;
  const isNarrower = (keyword: string): boolean => {
    if (current[keyword] === undefined || current[keyword] === released[keyword]) return false;
    if (lowerBounds.includes(keyword))
      return Number(current[keyword]) > Number(released[keyword] ?? only ?? -Infinity);
    // Nothing can tell whether a changed pattern accepts less.
    return keyword === 'pattern' || Number(current[keyword]) < Number(released[keyword] ?? only ?? Infinity);
  };
  const values = valuesOf(current);
  return [
    ...[...lowerBounds, ...upperBounds, 'pattern']
      .filter(isNarrower)
      .map((keyword) => `: ${keyword} ${String(released[keyword])} became ${String(current[keyword])}`),
    ...(valuesOf(released) ?? ['other values'])
      .filter((value) => values !== undefined && !values.includes(value))
      .map((value) => ` refuses ${String(value)}`),
    ...(current.required ?? [])
      .filter((name) => released.required?.includes(name) !== true)
      .map((name) => `.${name} is required`),
  ];
};

/** Compares two documents. A request may accept more. A response may have more members and more values of an enumeration. */
class Comparison {
  constructor(
    private readonly released: OpenApi,
    private readonly current: OpenApi,
  ) {}

  operation(released: Operation, current: Operation): string[] {
    const isPublic = ({ security }: Operation): boolean => security?.length === 0;
    return [
      ...(released.operationId === current.operationId ? [] : [' has another operationId']),
      ...(isPublic(released) && !isPublic(current) ? [' needs credentials'] : []),
      ...this.parameters(released, current),
      ...this.body(released.requestBody, current.requestBody).map((text) => ` body${text}`),
      ...Object.entries(released.responses).flatMap(([status, response]) =>
        this.response(
          response,
          current.responses[status] ?? (Number(status) < 400 ? undefined : current.responses['default']),
        ).map((text) => ` ${status}${text}`),
      ),
    ];
  }

  private parameters(released: Operation, current: Operation): string[] {
    const byName = (document: OpenApi, { parameters = [] }: Operation) =>
      new Map(
        parameters.map((given) => resolve(document, given)).map((one) => [` ${one.in} ${one.name}`, one]),
      );
    const [before, after] = [byName(this.released, released), byName(this.current, current)];
    return [
      ...[...before].flatMap(([name, { schema }]) =>
        this.schema(schema, after.get(name)?.schema, true).map((text) => name + text),
      ),
      ...[...after]
        .filter(([name, { required }]) => required === true && before.get(name)?.required !== true)
        .map(([name]) => `${name} is required`),
    ];
  }

  private body(released: Message | undefined, current: Message | undefined): string[] {
    const required = current?.required === true && released?.required !== true ? [' is required'] : [];
    if (released === undefined) return required;
    if (current === undefined) return [' is removed'];
    const [before = 0, after = 0] = [released['x-max-bytes'], current['x-max-bytes']];
    return [
      ...required,
      ...(after < before ? [`: ${before} bytes became ${after}`] : []),
      ...this.content(released, current, true),
    ];
  }

  private response(released: Message, current: Message | undefined): string[] {
    if (current === undefined) return [' is removed'];
    const [before, after] = [resolve(this.released, released), resolve(this.current, current)];
    const lost = Object.keys(before.headers ?? {}).filter((name) => after.headers?.[name] === undefined);
    return [...lost.map((name) => ` lacks the header ${name}`), ...this.content(before, after, false)];
  }

  private content(released: Message, current: Message, isRequest: boolean): string[] {
    // The service takes the members of a merge patch with either media type.
    const mergePatch = current.content?.['application/merge-patch+json']?.schema;
    return Object.entries(released.content ?? {}).flatMap(([type, { schema = {} }]) =>
      current.content?.[type] === undefined
        ? [` lacks ${type}`]
        : this.schema(schema, mergePatch ?? current.content[type].schema, isRequest),
    );
  }

  private schema(released: Schema, current: Schema | undefined, isRequest: boolean): string[] {
    if (current === undefined) return [' is removed'];
    const [before, after] = [alternativesOf(this.released, released), alternativesOf(this.current, current)];
    const [given, taken] = isRequest ? [before, after] : [after, before];
    const foreign = given.filter((one) => !taken.some((other) => isOfType(one, other)));
    if (foreign.length > 0)
      return foreign.map(({ type = 'any type' }) => ` ${isRequest ? 'refuses' : 'may be'} ${String(type)}`);
    return before.flatMap((one) => {
      const candidates = after.filter((other) => (isRequest ? isOfType(one, other) : isOfType(other, one)));
      const results = candidates.map((other) => this.alternative(one, other, isRequest));
      return results.toSorted((left, right) => left.length - right.length)[0] ?? [];
    });
  }

  private alternative(released: Schema, current: Schema, isRequest: boolean): string[] {
    const { properties = {}, required = [], items, additionalProperties: values } = released;
    const optional = required.filter(
      (name) => current.properties?.[name] !== undefined && current.required?.includes(name) !== true,
    );
    const lost = (valuesOf(released) ?? []).filter((value) => valuesOf(current)?.includes(value) === false);
    const currentValues =
      typeof current.additionalProperties === 'object' ? current.additionalProperties : {};
    return [
      ...(isRequest
        ? narrowings(released, current)
        : [
            ...optional.map((name) => `.${name} is optional`),
            ...lost.map((value) => ` is never ${String(value)}`),
          ]),
      ...Object.entries(properties).flatMap(([name, member]) =>
        this.schema(member, current.properties?.[name], isRequest).map((text) => `.${name}${text}`),
      ),
      ...(items === undefined
        ? []
        : this.schema(items, current.items ?? {}, isRequest).map((text) => `[]${text}`)),
      ...(typeof values === 'object'
        ? this.schema(values, currentValues, isRequest).map((text) => `.*${text}`)
        : []),
    ];
  }
}

/** The removals and narrowings between two documents. */
export const openApiBreaks = (released: OpenApi, current: OpenApi): string[] => {
  const comparison = new Comparison(released, current);
  const kept = operationsOf(current);
  return [...operationsOf(released)].flatMap(([name, operation]) => {
    const other = kept.get(name);
    return (other === undefined ? [' is removed'] : comparison.operation(operation, other)).map(
      (text) => name + text,
    );
  });
};
