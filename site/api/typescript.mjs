import path from 'node:path';
import { Application, Converter, ReflectionKind, TypeScript as ts } from 'typedoc';
import { root } from '../contents.mjs';

/** What users import, by its source. */
const entryPoints = new Map(
  Object.entries({
    'libs/client/src/index.ts': '@spool/client',
    'libs/client/src/outbox/index.ts': '@spool/client/outbox',
    'libs/client/src/testing/memory-spool.ts': '@spool/client/testing',
    'libs/nestjs/src/index.ts': '@spool/nestjs',
  }).map(([file, name]) => [path.join(root, file), name]),
);

/** @type {(checker: ts.TypeChecker, type: ts.Type) => boolean} */
const isObject = (checker, type) =>
  type.isUnionOrIntersection()
    ? type.types.every((part) => isObject(checker, part))
    : (type.flags & ts.TypeFlags.Object) !== 0 && !checker.isArrayLikeType(type);

/**
 * Types such as `NewTask` and `WorkerOptions` are computed from others. TypeDoc would show only the formula, so they
 * become interfaces with all their members.
 *
 * @param {import('typedoc').Context} context
 * @param {import('typedoc').DeclarationReflection} alias
 * @param {ts.Symbol} symbol
 */
function showMembers(context, alias, symbol) {
  const { checker } = context;
  const formula = symbol.declarations?.find(ts.isTypeAliasDeclaration)?.type;
  if (formula === undefined || ts.isTypeLiteralNode(formula) || ts.isUnionTypeNode(formula)) return;
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  if (!isObject(checker, type)) return;
  const members = (type.isUnion() ? type.types : [type])
    .flatMap((form) => form.getProperties())
    // One form of a union may forbid a member of another form.
    .filter((member) => !(checker.getTypeOfSymbol(member).getNonNullableType().flags & ts.TypeFlags.Never))
    .filter(({ name }, at, all) => all.findIndex((other) => other.name === name) === at);
  if (members.length === 0) return;
  alias.kind = ReflectionKind.Interface;
  if (type.isUnion())
    alias.comment?.summary.push({
      kind: 'text',
      text: '\n\nThis type has several forms. The page lists the members of all forms, and some of them exclude each other.',
    });
  for (const member of members) context.converter.convertSymbol(context.withScope(alias), member);
}

/** @type {import('./references.mjs').Generator} */
export async function generateTypeScript(folder) {
  const typedoc = await Application.bootstrap({
    name: 'Spool for TypeScript',
    entryPoints: [...entryPoints.keys()],
    tsconfig: path.join(root, 'site/api/tsconfig.libraries.json'),
    // The repository's own compiler checks the types. TypeDoc supports only an older one.
    skipErrorChecking: true,
    readme: 'none',
    disableSources: true,
    excludeExternals: true,
    githubPages: false,
    navigationLinks: { 'The manual': '/docs/' },
    logLevel: 'Error',
  });
  typedoc.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
    const symbol = context.getSymbolFromReflection(reflection);
    if (symbol === undefined) return;
    if (reflection.kindOf(ReflectionKind.TypeAlias)) showMembers(context, reflection, symbol);
    if (reflection.kindOf(ReflectionKind.Module))
      reflection.name =
        entryPoints.get(symbol.valueDeclaration?.getSourceFile().fileName ?? '') ?? reflection.name;
  });

  /** @type {import('./references.mjs').Entry[]} */
  let modules = [];
  typedoc.renderer.on('endRender', ({ project }) => {
    const { router } = typedoc.renderer;
    /** @type {(parent: import('typedoc').ContainerReflection) => import('./references.mjs').Entry[]} */
    const entriesOf = ({ children = [] }) =>
      children
        .filter((child) => router?.hasUrl(child) && !child.kindOf(ReflectionKind.Constructor))
        .map((child) => ({
          name: child.name,
          url: router?.getFullUrl(child) ?? '',
          members: entriesOf(child),
        }));
    modules = entriesOf(project);
  });
  const project = await typedoc.convert();
  if (project !== undefined) await typedoc.generateDocs(project, folder);
  if (typedoc.logger.hasErrors()) throw new Error('TypeDoc has failed.');
  return modules;
}
