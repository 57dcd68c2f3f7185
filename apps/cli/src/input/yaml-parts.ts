/**
 * Turns a YAML document into the values of JSON. The package's own `toJS` keeps neither places nor digits, and its
 * limit counts aliases whatever their size.
 */
import { hasUnexpandedVariable, isBareVariable } from '@spool/contracts';
import {
  isAlias,
  isCollection,
  isMap,
  isPair,
  isScalar,
  isSeq,
  type Alias,
  type ParsedNode,
  type Scalar,
  type YAMLMap,
} from 'yaml';
import { limitIssues, yamlLimits } from './yaml-limits.js';

/** A value with its place in the text. That of a member is the place of its key. */
export interface Part {
  readonly value: unknown;
  readonly offset: number;
  /** A number, or a text with a `${NAME}`, as it is written. */
  readonly source?: string | undefined;
  readonly parts?: ReadonlyMap<string, Part> | readonly Part[] | undefined;
}

export const partAt = ({ parts }: Part, key: PropertyKey): Part | undefined =>
  parts !== undefined && 'get' in parts ? parts.get(String(key)) : parts?.[Number(key)];

/** Each throws. */
export interface Refusals {
  refuse(offset: number, issue: string): never;
  /** Adds advice for the line. */
  refuseSyntax(offset: number, issue: string): never;
}

/** A number as JSON has it, or with a bare point. Other forms, such as 01234 and +49301, are most often meant as text. */
const plainNumber = /^-?((0|[1-9]\d*)(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i;

const findScalarIssue = ({ value, source = '' }: Scalar): string | null => {
  if (typeof value === 'object' && value !== null)
    return 'JSON has no such value: write it as text in quotes.';
  if (typeof value !== 'number' || plainNumber.test(source)) return null;
  return `YAML reads ${source} as the number ${value}. Quote it to keep it as text: '${source}'.`;
};

/** The size of a value, with its aliases written out. */
interface Size {
  readonly values: number;
  readonly characters: number;
  readonly levels: number;
}

export class PartReader {
  /** Null while the value of an anchor is being read. */
  readonly #anchors = new Map<string, { readonly part: Part; readonly size: Size } | null>();
  #values = 0;
  #characters = 0;
  /** The deepest level within the value that is being read. */
  #deepest = 0;

  constructor(
    private readonly text: string,
    private readonly refusals: Refusals,
  ) {}

  read(node: ParsedNode | null, level = 0, offset = node?.range[0] ?? 0): Part {
    if (isAlias(node)) {
      const { part, size } = this.#resolve(node);
      this.#count(size, level, offset);
      return { ...part, offset };
    }
    const [values, characters, deepest] = [this.#values, this.#characters, this.#deepest];
    this.#deepest = level;
    const text = isScalar(node) ? node.source : '';
    this.#count({ values: 1, characters: text.length, levels: isCollection(node) ? 1 : 0 }, level, offset);
    const anchor = node?.anchor;
    if (anchor !== undefined) this.#anchors.set(anchor, null);
    const part = node === null ? { value: null, offset } : this.#readValue(node, level + 1, offset);
    // An anchor of the same name inside the value is the later one, and stays.
    if (anchor !== undefined && this.#anchors.get(anchor) === null) {
      const size = {
        values: this.#values - values,
        characters: this.#characters - characters,
        levels: this.#deepest - level,
      };
      this.#anchors.set(anchor, { part, size });
    }
    this.#deepest = Math.max(this.#deepest, deepest);
    return part;
  }

  #count({ values, characters, levels }: Size, level: number, offset: number): void {
    this.#values += values;
    this.#characters += characters;
    this.#deepest = Math.max(this.#deepest, level + levels);
    if (this.#values > yamlLimits.expandedValues) this.refusals.refuse(offset, limitIssues.expandedValues);
    if (this.#characters > yamlLimits.expandedCharacters)
      this.refusals.refuse(offset, limitIssues.expandedCharacters);
    if (this.#deepest > yamlLimits.levels) this.refusals.refuse(offset, limitIssues.levels);
  }

  #resolve({ source, range }: Alias.Parsed) {
    const anchored = this.#anchors.get(source);
    if (anchored === null)
      return this.refusals.refuse(range[0], `The value of &${source} contains itself: remove *${source}.`);
    const issue = `There is no anchor &${source} above: add it, or quote a text that begins with *.`;
    return anchored ?? this.refusals.refuseSyntax(range[0], issue);
  }

  #readValue(node: Exclude<ParsedNode, Alias.Parsed>, level: number, offset: number): Part {
    if (isMap(node)) {
      const parts = this.#readMembers(node, level);
      return {
        value: Object.fromEntries(Array.from(parts, ([key, { value }]) => [key, value])),
        offset,
        parts,
      };
    }
    if (isSeq(node)) {
      // YAML 1.1 has lists of pairs.
      if (node.items.some(isPair))
        this.refusals.refuse(node.range[0], 'JSON has no such value: remove its tag.');
      const parts = node.items.map((item) => this.read(item, level));
      return { value: parts.map(({ value }) => value), offset, parts };
    }
    const issue = findScalarIssue(node);
    if (issue !== null) this.refusals.refuse(node.range[0], issue);
    const { value, source, range } = node;
    if (typeof value === 'string' && (hasUnexpandedVariable(value) || isBareVariable(value)))
      return { value, offset, source: this.text.slice(range[0], range[1]) };
    return { value, offset, source: typeof value === 'number' ? source : undefined };
  }

  #readMembers({ items }: YAMLMap.Parsed, level: number): Map<string, Part> {
    const members = new Map<string, Part>();
    const written = new Set<string>();
    for (const { key, value } of items) {
      const { value: text, offset } = this.read(key, level);
      const name = String(text);
      if (written.has(name))
        this.refusals.refuseSyntax(offset, 'This key appears twice: write each key once.');
      written.add(name);
      const part = this.read(value, level, offset);
      if (name === '<<' && isScalar(key) && key.type === 'PLAIN') this.#merge(members, part);
      else members.set(name, part);
    }
    return members;
  }

  /** A key of the mapping itself wins, and then that of the first source. */
  #merge(members: Map<string, Part>, merged: Part): void {
    const sources = merged.parts === undefined || 'get' in merged.parts ? [merged] : merged.parts;
    for (const { parts } of sources) {
      if (parts === undefined || !('get' in parts))
        return this.refusals.refuse(merged.offset, 'The key << takes a mapping, or a list of mappings.');
      for (const [name, part] of parts)
        if (!members.has(name)) members.set(name, { ...part, offset: merged.offset });
    }
  }
}
