/** The tables of docs/reference/client.md: each route, with the methods that call it in the source of the client. */
import { readdirSync, readFileSync } from 'node:fs';
import { parseSync, type ClassMember, type ClassMethod } from '@swc/core';
import { code, markdownTable } from './markdown.ts';
import { addressOf, routeGroups, scopeOf } from './route-groups.ts';

const folder = new URL('../../libs/client/src/', import.meta.url);

/** These methods reach their routes through other functions. */
const indirectRoutes: Record<string, string[]> = {
  'tasks.enqueueAndWait': ['enqueueTask'],
  'tasks.waitFor': ['getTask'],
  'events.follow': ['streamEvents'],
};

const membersByClass = (): Map<string, ClassMember[]> =>
  new Map(
    readdirSync(folder)
      .filter((file) => /(?<!\.spec)\.ts$/.test(file))
      .flatMap(
        (file) => parseSync(readFileSync(new URL(file, folder), 'utf8'), { syntax: 'typescript' }).body,
      )
      .flatMap((item) =>
        item.type === 'ExportDeclaration' && item.declaration.type === 'ClassDeclaration'
          ? [[item.declaration.identifier.value, item.declaration.body] as const]
          : [],
      ),
  );

/** The `name` of each `routes.name` in a syntax tree. */
const routesIn = (node: unknown): string[] => {
  if (typeof node !== 'object' || node === null) return [];
  const { object, property } = node as { object?: { value?: string }; property: { value: string } };
  return object?.value === 'routes' ? [property.value] : Object.values(node).flatMap(routesIn);
};

const argumentsOf = (method: ClassMethod): string[] =>
  method.function.params
    .map(({ pat }) => {
      const named = pat.type === 'AssignmentPattern' ? pat.left : pat;
      const isOptional = named !== pat || ('optional' in pat && pat.optional);
      return (named.type === 'Identifier' ? named.value : '{ … }') + (isOptional ? '?' : '');
    })
    // The last argument has the options of the call, which the page explains once.
    .slice(0, -1);

const clientMethods = (): { signature: string; routes: string[] }[] => {
  const classes = membersByClass();
  const client = readFileSync(new URL('spool-client.ts', folder), 'utf8');
  return [...client.matchAll(/this\.(\w+) = new (\w+)\(transport\)/g)].flatMap(([, group, className = '']) =>
    (classes.get(className) ?? []).flatMap((member) => {
      if (member.type !== 'ClassMethod' || member.key.type !== 'Identifier') return [];
      const name = `${group}.${member.key.value}`;
      const routes = indirectRoutes[name] ?? routesIn(member.function.body);
      if (routes.length === 0) throw new Error(`Name the route of ${name} in tools/manual/route-tables.ts.`);
      return { signature: `${name}(${argumentsOf(member).join(', ')})`, routes };
    }),
  );
};

export const routeTables = (): Record<string, string> => {
  const methods = clientMethods();
  return Object.fromEntries(
    routeGroups.map(({ slug, routes }) => [
      slug,
      markdownTable(
        ['route', 'what it does', 'scope', 'method of the client'],
        routes.map(([name, route]) => [
          addressOf(route),
          route.summary,
          scopeOf(route),
          methods
            .flatMap((method) => (method.routes.includes(name) ? code(method.signature) : []))
            .join(', '),
        ]),
      ),
    ]),
  );
};
