import {
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  parseAllDocuments,
  visit,
  type Document,
  type Scalar,
  type YAMLError,
} from 'yaml';
import { messageOf, usageError } from '../errors.js';
import { findJsonComment } from './json.js';
import { fileError, lineAt, type ParsedFile } from './text.js';
import { findCutTexts } from './yaml-warnings.js';

/** Room for a file in which every schedule uses the same anchors, and none for aliases that multiply each other. */
const maxAliasCount = 100_000;

/** A number as JSON has it, or with a bare point. Other forms, such as 01234 and +49301, are most often meant as text. */
const plainNumber = /^-?((0|[1-9]\d*)(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i;

const findScalarIssue = ({ value, source = '' }: Scalar): string | null => {
  if (typeof value === 'object' && value !== null)
    return 'JSON has no such value: write it as text in quotes.';
  if (typeof value !== 'number' || plainNumber.test(source)) return null;
  return `YAML reads ${source} as the number ${value}. Quote it to keep it as text: '${source}'.`;
};

/** An unquoted cron expression, in which YAML gives `*`, `@` and `,` a meaning. */
const unquotedCron = /\bcron:\s+[^\s'"]/;
const quoteCron = "Put the cron expression in quotes, such as cron: '*/5 * * * *'.";

const syntaxIssueOf = ({ code, message }: YAMLError): string => {
  if (code === 'DUPLICATE_KEY') return 'This key appears twice: write each key once.';
  if (code === 'NON_STRING_KEY') return 'This key is not a string. Quote a value that begins with "{{".';
  if (code === 'TAG_RESOLVE_FAILED') return `${message}. Remove the tag, or quote the value.`;
  return `${message.replace(/\.$/, '')}.`;
};

const offsetOf = (document: Document, path: readonly PropertyKey[]): number => {
  let node: unknown = document.contents;
  let offset = document.contents?.range?.[0] ?? 0;
  for (const part of path) {
    if (isAlias(node)) node = node.resolve(document);
    const pair = isMap(node)
      ? node.items.find(({ key }) => isScalar(key) && key.value === String(part))
      : undefined;
    node = isSeq(node) ? node.items[Number(part)] : pair?.value;
    const place = pair?.key ?? node;
    if (!isNode(place)) break;
    offset = place.range?.[0] ?? offset;
  }
  return offset;
};

const isEmpty = ({ contents, errors }: Document): boolean =>
  errors.length === 0 && (contents === null || (isScalar(contents) && contents.source === ''));

const commentIssue = 'YAML comments begin with #: change or remove this comment.';
const commentLine = /^[ \t]*\/[/*]/;

export interface ParsedYaml extends ParsedFile {
  /** The number at a path as it is written. */
  readonly sourceOf: (path: readonly PropertyKey[]) => string | undefined;
  /** Each has the file and the line. */
  readonly warnings: readonly string[];
}

/** Reads a copy with texts for numbers, so that aliases and merge keys lead to them too. */
const sourcesOf = (document: Document): ParsedYaml['sourceOf'] => {
  const copy = document.clone();
  visit(copy, {
    Scalar: (_, scalar) => {
      if (typeof scalar.value === 'number') scalar.value = scalar.source;
    },
  });
  const sources: unknown = copy.toJS({ maxAliasCount });
  return (path) => {
    const source = path.reduce<unknown>(
      (part, key): unknown => (part instanceof Object ? Reflect.get(part, key) : undefined),
      sources,
    );
    return typeof source === 'string' ? source : undefined;
  };
};

/**
 * Parses YAML with merge keys to the values of JSON. Throws a usage error with the line of anything that would change,
 * except for the digits of a number: check those with `sourceOf`.
 */
export const parseYaml = (written: string, file: string): ParsedYaml => {
  const text = written.replaceAll(/\r\n?/g, '\n');
  const refuse = (offset: number | undefined, issue: string): never => {
    throw fileError(file, lineAt(text, offset ?? 0), issue);
  };
  const refuseSyntax = (offset: number | undefined, issue: string): never => {
    const line = text.split('\n')[lineAt(text, offset ?? 0) - 1] ?? '';
    if (commentLine.test(line)) return refuse(offset, commentIssue);
    if (line.startsWith('```')) return refuse(offset, 'This is a Markdown code fence: remove it.');
    if (line.includes('\u00a0'))
      return refuse(offset, `${issue} The line has a no-break space: type a plain one.`);
    return refuse(offset, unquotedCron.test(line) ? `${issue} ${quoteCron}` : issue);
  };
  // YAML would read such a comment as a part of the key or the value beside it.
  const comment = findJsonComment(text);
  if (comment !== null) refuse(comment, commentIssue);
  const options = { merge: true, stringKeys: true, resolveKnownTags: false, prettyErrors: false };
  const [document, second] = parseAllDocuments(text, options).filter((one) => !isEmpty(one));
  if (document === undefined)
    return { value: null, lineOf: () => 1, sourceOf: () => undefined, warnings: [] };
  const error = document.errors[0] ?? document.warnings.find(({ code }) => code === 'TAG_RESOLVE_FAILED');
  if (error !== undefined) refuseSyntax(error.pos[0], syntaxIssueOf(error));
  if (second !== undefined) refuse(second.range[0], 'A second document begins here: join it with the first.');
  const anchors = new Map<string | undefined, unknown>();
  visit(document, {
    Node: (_, node, parents) => {
      if (isAlias(node) && !anchors.has(node.source))
        refuseSyntax(
          node.range?.[0],
          `There is no anchor &${node.source} above: add it, or quote a text that begins with *.`,
        );
      if (isAlias(node) && parents.some((parent) => parent === anchors.get(node.source)))
        refuse(node.range?.[0], `The value of &${node.source} contains itself: remove *${node.source}.`);
      anchors.set(node.anchor, node);
      const issue = isScalar(node) ? findScalarIssue(node) : null;
      if (issue !== null) refuse(node.range?.[0], issue);
    },
  });
  try {
    const value: unknown = document.toJS({ maxAliasCount });
    const warnings = findCutTexts(document, text).map(
      ({ offset, message }) => `${file}: line ${lineAt(text, offset)}: ${message}`,
    );
    return {
      value,
      lineOf: (path) => lineAt(text, offsetOf(document, path)),
      sourceOf: sourcesOf(document),
      warnings,
    };
  } catch (cause) {
    throw usageError(`${file}: ${messageOf(cause)}.`);
  }
};
