import { randomBytes } from 'node:crypto';

/**
 * Stands in for each {@link RawJson} during `JSON.stringify`. It is random and never leaves the process, so no input
 * can contain it.
 */
const placeholder = randomBytes(16).toString('hex');
const placeholderAsJson = JSON.stringify(placeholder);

/** Hides parts of a JSON text. */
type Redact = (text: string) => string;

/** The state of the current {@link writeJson} call, with the raw JSON collected so far. */
let writing: { readonly texts: string[]; readonly redact: Redact } | null = null;

/** A JSON text that a response contains unchanged. */
export class RawJson {
  constructor(readonly text: string) {}

  /** Returns the placeholder during {@link writeJson}, and the parsed value at any other time. */
  toJSON(): unknown {
    if (writing === null) {
      const value: unknown = JSON.parse(this.text);
      return value;
    }
    writing.texts.push(this.shown(writing.redact));
    return placeholder;
  }

  protected shown(_redact: Redact): string {
    return this.text;
  }
}

/** A task's payload, result or progress for callers other than workers: configured parts are hidden. */
export class RedactedJson extends RawJson {
  protected override shown(redact: Redact): string {
    return redact(this.text);
  }
}

const withTexts = (json: string, texts: readonly string[]): string => {
  const [start = '', ...pieces] = json.split(placeholderAsJson);
  let text = start;
  for (const [index, piece] of pieces.entries()) text += `${texts[index]}${piece}`;
  return text;
};

/**
 * Writes plain data as JSON. {@link RawJson} parts are copied, {@link RedactedJson} parts go through `redact`, and
 * undefined members are left out. JSON.stringify writes the rest, several times faster than any loop here.
 */
export const writeJson = (value: unknown, redact: Redact = (text) => text): string => {
  const texts: string[] = [];
  writing = { texts, redact };
  let json: string | undefined;
  try {
    json = JSON.stringify(value);
  } finally {
    writing = null;
  }
  if (json === undefined) return 'null';
  return texts.length === 0 ? json : withTexts(json, texts);
};
