/** The site's pages of the routes, from the OpenAPI document. They are not committed. */
import type { Route } from '@spool/contracts';
import { importFromService } from '../build/built-service.ts';
import { code, listOf, markdownTable } from './markdown.ts';
import { addressOf, pathOf, routeGroups } from './route-groups.ts';

interface Schema {
  $ref?: string;
  type?: string | string[];
  format?: string;
  const?: unknown;
  enum?: unknown[];
  description?: string;
  allOf?: Schema[];
  anyOf?: Schema[];
  oneOf?: Schema[];
  items?: Schema;
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | boolean;
  required?: string[];
  minimum?: number;
  maximum?: number;
  maxLength?: number;
  maxItems?: number;
}

interface Parameter {
  $ref?: string;
  name: string;
  in: string;
  required?: boolean;
  description?: string;
  schema: Schema;
}

interface Message {
  $ref?: string;
  description?: string;
  content?: Record<string, { schema: Schema; example?: unknown }>;
}

interface Operation {
  description: string;
  parameters: Parameter[];
  requestBody?: Message;
  responses: Record<string, Message>;
}

interface OpenApiDocument {
  paths: Record<string, Record<string, Operation>>;
  components: { schemas: Record<string, Schema>; parameters: Record<string, Parameter> };
}

interface Field {
  name: string;
  type: string;
  description: string;
}

const nameOf = (reference: string): string => reference.slice(reference.lastIndexOf('/') + 1);

const joined = (blocks: string[]): string => blocks.filter((block) => block !== '').join('\n\n');

const boundsOf = ({ minimum, maximum, maxLength }: Schema): string => {
  if (minimum !== undefined && maximum !== undefined)
    return ` from ${minimum.toLocaleString('en')} to ${maximum.toLocaleString('en')}`;
  return maxLength === undefined ? '' : ` of length up to ${maxLength.toLocaleString('en')}`;
};

/** A cell holds only one paragraph, so the further paragraphs of a description follow the table. */
const fieldTable = (head: string, fields: Field[]): string => {
  if (fields.length === 0) return '';
  const split = fields.map(({ name, type, description }) => {
    const [first = '', ...rest] = description.split('\n\n');
    const note = rest.length === 0 ? '' : joined([`More on ${code(name)}:`, ...rest]);
    return { row: [code(name), type, first], note };
  });
  const rows = split.map(({ row }) => row);
  return joined([markdownTable([head, 'type', 'meaning'], rows), ...split.map(({ note }) => note)]);
};

/** Writes schemas as Markdown. An object that the document uses once stands in place, and any other is a link. */
class SchemaWriter {
  #linked = new Set<string>();
  #schemas;
  #text;

  constructor(document: OpenApiDocument) {
    this.#schemas = document.components.schemas;
    this.#text = JSON.stringify(document);
  }

  #resolved({ $ref, allOf, ...rest }: Schema): Schema {
    const target = $ref === undefined ? allOf?.[0] : this.#schemas[nameOf($ref)];
    return target === undefined ? rest : { ...this.#resolved(target), ...rest };
  }

  #isShared({ $ref }: Schema): boolean {
    return $ref !== undefined && this.#text.indexOf(`"${$ref}"`) !== this.#text.lastIndexOf(`"${$ref}"`);
  }

  /** The objects among several choices are links, because their fields cannot share a table. */
  typeOf(given: Schema, isAmongChoices = false): string {
    const schema = this.#resolved(given);
    if (given.$ref !== undefined && schema.properties && (isAmongChoices || this.#isShared(given))) {
      const name = nameOf(given.$ref);
      this.#linked.add(name);
      return `[${name}](schemas.md#${name.toLowerCase()})`;
    }
    const choices = schema.anyOf ?? schema.oneOf;
    if (choices !== undefined) return listOf(choices.map((choice) => this.typeOf(choice, true)));
    if (schema.const !== undefined) return code(schema.const);
    if (schema.enum !== undefined) return listOf(schema.enum.map(code));
    if (schema.format === 'date-time') return 'time';
    if (schema.items !== undefined) {
      const most = schema.maxItems === undefined ? '' : `up to ${schema.maxItems.toLocaleString('en')} × `;
      return `list of ${most}${this.typeOf(schema.items, isAmongChoices)}`;
    }
    if (typeof schema.additionalProperties === 'object' && schema.properties === undefined)
      return `map of ${this.typeOf(schema.additionalProperties, true)}`;
    if (schema.type === undefined) return 'any JSON';
    return listOf([schema.type].flat().map((type) => (type === 'null' ? type : type + boundsOf(schema))));
  }

  #descriptionOf(given: Schema): string {
    const { description, anyOf } = this.#resolved(given);
    return description ?? anyOf?.[0]?.description ?? '';
  }

  #fieldsOf(given: Schema, path: string): Field[] {
    const { items, properties, required = [] } = this.#resolved(given);
    if (items !== undefined) return this.#fieldsOf(items, `${path}[]`);
    if (properties === undefined || this.#isShared(given)) return [];
    return Object.entries(properties).flatMap(([key, schema]) => {
      const name = path === '' ? key : `${path}.${key}`;
      const type = this.typeOf(schema) + (required.includes(key) ? '' : ', optional');
      return [{ name, type, description: this.#descriptionOf(schema) }, ...this.#fieldsOf(schema, name)];
    });
  }

  blockOf(schema: Schema): string {
    return fieldTable('field', this.#fieldsOf(schema, '')) || `Type: ${this.typeOf(schema)}.`;
  }

  /** The section of each schema that something links to, by name. */
  linkedSections() {
    const sections = [];
    // The loop also visits the names that it adds to the set.
    for (const name of this.#linked)
      sections.push(`## ${name}\n\n${this.blockOf(this.#schemas[name] ?? {})}`);
    return sections.toSorted();
  }
}

const contentOf = ({ content = {} }: Message, writer: SchemaWriter): string[] => {
  const types = Object.keys(content);
  const [first] = Object.values(content);
  if (first === undefined) return [];
  return [
    String(types) === 'application/json' ? '' : `The content type is ${listOf(types.map(code))}.`,
    writer.blockOf(first.schema),
    first.example === undefined ? '' : `\`\`\`json\n${JSON.stringify(first.example, null, 2)}\n\`\`\``,
  ];
};

const sectionOf = (route: Route, { paths, components }: OpenApiDocument, writer: SchemaWriter): string => {
  const operation = paths[pathOf(route)]?.[route.method.toLowerCase()];
  if (operation === undefined) throw new Error(`The built service lacks ${addressOf(route)}.`);
  const { requestBody } = operation;
  const parameters = operation.parameters
    .map((given) => components.parameters[nameOf(given.$ref ?? '')] ?? given)
    .filter(({ name }) => name !== 'X-Request-Id')
    .map(({ name, schema, required, description = '', in: place }) => ({
      name,
      type: `${writer.typeOf(schema)}, in the ${place}${required === true ? '' : ', optional'}`,
      description,
    }));
  const responses = Object.entries(operation.responses).filter(([status]) => status !== 'default');
  const errors = responses.flatMap(([status, { $ref }]) => ($ref === undefined ? [] : status));
  return joined([
    `## ${addressOf(route)}`,
    `${route.summary}.`,
    operation.description,
    fieldTable('parameter', parameters),
    ...(requestBody ? [`**Body.** ${requestBody.description}`, ...contentOf(requestBody, writer)] : []),
    ...responses.flatMap(([status, response]) =>
      errors.includes(status)
        ? []
        : [`**Response ${status}** (${response.description})`, ...contentOf(response, writer)],
    ),
    `**Errors.** An error has the status ${listOf(errors)}, and one of the [error codes](../rest.md#error-codes).`,
  ]);
};

/**
 * Returns the Markdown of each page by its path, such as `docs/reference/routes/tasks.md`. Run `nx build @spool/api`
 * before you import this module.
 */
export async function routePages(): Promise<Map<string, string>> {
  const { openApiDocument } = (await importFromService('http/openapi.js')) as {
    openApiDocument: () => OpenApiDocument;
  };
  const document = openApiDocument();
  const writer = new SchemaWriter(document);
  const pages: Record<string, string[]> = {
    README: [
      '# Routes',
      'These pages describe each route with its parameters, its body and its responses. The [REST API](../rest.md) has the conventions that hold for all routes, and [All calls](../client.md) lists the routes on one page.',
      routeGroups.map(({ title, slug }) => `- [${title}](${slug}.md)`).join('\n'),
      'The objects that several routes share are on the page [Schemas](schemas.md).',
    ],
  };
  for (const { title, slug, routes } of routeGroups)
    pages[slug] = [
      `# Routes: ${title}`,
      'The [conventions of the REST API](../rest.md) hold for all these routes.',
      ...routes.map(([, route]) => sectionOf(route, document, writer)),
    ];
  pages['schemas'] = [
    '# Schemas',
    'The requests and responses of the [routes](README.md) contain these objects.',
    ...writer.linkedSections(),
  ];
  return new Map(
    Object.entries(pages).map(([name, blocks]) => [
      `docs/reference/routes/${name}.md`,
      `${joined(blocks)}\n`,
    ]),
  );
}
