import { hasUnexpandedVariable } from '@spool/contracts';
import {
  Composer,
  isScalar,
  Lexer,
  LineCounter,
  Parser,
  Schema,
  type CST,
  type Document,
  type YAMLError,
} from 'yaml';
import { findJsonComment } from './json.js';
import { fileError, lineAt, type ParsedFile } from './text.js';
import { checkSize, limitIssues, yamlLimits } from './yaml-limits.js';
import { partAt, PartReader, type Part, type Refusals } from './yaml-parts.js';
import { findCutTexts } from './yaml-warnings.js';

/** An unquoted cron expression, in which YAML gives `*`, `@` and `,` a meaning. */
const unquotedCron = /\bcron:\s+[^\s'"]/;
const quoteCron = "Put the cron expression in quotes, such as cron: '*/5 * * * *'.";

const syntaxIssueOf = ({ code, message }: YAMLError): string => {
  if (code === 'NON_STRING_KEY') return 'This key is not a string. Quote a value that begins with "{{".';
  if (code === 'TAG_RESOLVE_FAILED') return `${message}. Remove the tag, or quote the value.`;
  return `${message.replace(/\.$/, '')}.`;
};

/** Between braces, YAML does not even read a variable as a text. */
const variableAdvice = 'Spool does not expand ${NAME}: write the value, or { env: NAME } for a secret.';

const commentIssue = 'YAML comments begin with #: change or remove this comment.';
const commentLine = /^[ \t]*\/[/*]/;

export interface ParsedYaml extends ParsedFile {
  /** The number, or the text with a `${NAME}` or `$NAME`, at a path as it is written. */
  readonly sourceOf: (path: readonly PropertyKey[]) => string | undefined;
  readonly warnings: readonly { readonly line: number; readonly message: string }[];
}

// The package builds a text in double quotes character by character, and V8 keeps 32 bytes for each until something
// reads the whole text. A regular expression does that.
for (const tag of new Schema({ schema: 'failsafe' }).tags)
  if (tag.collection === undefined) tag.resolve = (text: string) => (/.?/.test(text) ? text : '');

/** The package's `parse`, with a limit on the depth. It ends at the first token that belongs to no document. */
function* syntaxOf(text: string, lines: LineCounter, refuse: Refusals['refuse']): Generator<CST.Token> {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  for (const lexeme of new Lexer().lex(text)) {
    for (const token of parser.next(lexeme)) {
      yield token;
      if (token.type === 'error') return;
    }
    // The stack also holds the document and a scalar.
    if (parser.stack.length > yamlLimits.levels + 2) refuse(parser.offset, limitIssues.levels);
  }
  yield* parser.end();
}

const isEmpty = ({ contents, errors }: Document): boolean =>
  errors.length === 0 && (contents === null || (isScalar(contents) && contents.source === ''));

type OnError = (source: unknown, code: string, message: string, isWarning?: boolean) => void;

/** The first two documents that are not empty, with the first error of each code. */
const firstDocumentsOf = (syntax: Iterable<CST.Token>): Document.Parsed[] => {
  // PartReader finds duplicate keys. The package would compare each key with all keys before it.
  const composer = new Composer({ stringKeys: true, resolveKnownTags: false, uniqueKeys: false });
  // An error takes a kilobyte, a file can have millions, and the package has no option to stop early.
  const report = Reflect.get(composer, 'onError') as OnError;
  const seen = new Set<string>();
  const onError: OnError = (source, code, message, isWarning = false) => {
    const kind = isWarning ? `warning ${code}` : code;
    if (!seen.has(kind)) report(source, code, message, isWarning);
    seen.add(kind);
  };
  Reflect.set(composer, 'onError', onError);
  const documents: Document.Parsed[] = [];
  for (const document of composer.compose(syntax, true))
    if (!isEmpty(document) && documents.push(document) === 2) break;
  return documents;
};

/** Keeps the syntax tree out of the scope of the functions that it returns, so that its memory is freed. */
const fileOf = (root: Part, lines: LineCounter, warnings: ReturnType<typeof findCutTexts>): ParsedYaml => {
  const findLine = (offset: number): number => lines.linePos(offset).line;
  const partsAlong = (path: readonly PropertyKey[]): (Part | undefined)[] => {
    let part: Part | undefined = root;
    return [root, ...path.map((key) => (part = part && partAt(part, key)))];
  };
  return {
    value: root.value,
    lineOf: (path) => findLine(partsAlong(path).findLast((part) => part !== undefined)?.offset ?? 0),
    sourceOf: (path) => partsAlong(path).at(-1)?.source,
    warnings: warnings.map(({ offset, message }) => ({ line: findLine(offset), message })),
  };
};

/**
 * Parses YAML with merge keys to the values of JSON. Throws a usage error with the line of anything that would change,
 * except for the digits of a number: check those with `sourceOf`. `check` sees the first document before a second one is
 * refused, because joining them does not help a file that is meant for another program.
 */
export const parseYaml = (
  written: string,
  file: string,
  check?: (parsed: ParsedYaml) => void,
): ParsedYaml => {
  const text = checkSize(written);
  if (typeof text !== 'string') throw fileError(file, text.line, text.issue);
  const refuse = (offset: number | undefined, issue: string): never => {
    throw fileError(file, lineAt(text, offset ?? 0), issue);
  };
  const refuseSyntax = (offset: number | undefined, issue: string): never => {
    const [line = ''] = text.slice(text.slice(0, offset ?? 0).lastIndexOf('\n') + 1).split('\n', 1);
    if (commentLine.test(line)) return refuse(offset, commentIssue);
    if (line.startsWith('```')) return refuse(offset, 'This is a Markdown code fence: remove it.');
    if (line.includes('\u00a0'))
      return refuse(offset, `${issue} The line has a no-break space: type a plain one.`);
    if (hasUnexpandedVariable(line)) return refuse(offset, `${issue} ${variableAdvice}`);
    return refuse(offset, unquotedCron.test(line) ? `${issue} ${quoteCron}` : issue);
  };
  // YAML would read such a comment as a part of the key or the value beside it.
  const comment = findJsonComment(text);
  if (comment !== null) refuse(comment, commentIssue);
  const lines = new LineCounter();
  const [document, second] = firstDocumentsOf(syntaxOf(text, lines, refuse));
  const error = document?.errors[0] ?? document?.warnings.find(({ code }) => code === 'TAG_RESOLVE_FAILED');
  if (error !== undefined) refuseSyntax(error.pos[0], syntaxIssueOf(error));
  const root = new PartReader(text, { refuse, refuseSyntax }).read(document?.contents ?? null);
  const parsed = fileOf(root, lines, document === undefined ? [] : findCutTexts(document, text));
  check?.(parsed);
  if (second !== undefined)
    refuse(
      second.range[0],
      'A second document begins here: join it with the first, or remove it if it is not for Spool.',
    );
  return parsed;
};
