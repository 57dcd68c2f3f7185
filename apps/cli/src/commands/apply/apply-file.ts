import { isObject } from '@spool/contracts';
import type { z } from 'zod';
import { prepareTask } from '../../exact-numbers.js';
import { readSettings, settingIssueMessage, type Path } from '../../input/settings.js';
import { fileError } from '../../input/text.js';
import { findNumberWarning } from '../../input/yaml-warnings.js';
import { parseYaml, type ParsedYaml } from '../../input/yaml.js';
import { Messages } from './apply-messages.js';
import { exactAdvice, exactSetting, isInPayload, readNumbers } from './apply-numbers.js';
import {
  findVariableIssue,
  findVariableWarning,
  isUnexpandedSecret,
  readSecret,
  type Environment,
} from './apply-variables.js';
import type { Describe } from './changes.js';
import { describeUnknownKey } from './unknown-keys.js';

type Section = 'queues' | 'schedules';

/** The configuration under a name, with its defaults. */
export interface Entry<Settings> {
  readonly name: string;
  readonly settings: Settings;
  readonly describe: Describe;
  /** The secrets that are only a `$NAME`. One that Spool already has is no issue. */
  readonly unexpandedSecrets: readonly Path[];
}

/** The other members of a file hold anchors, as in Docker Compose. */
const isExtension = (name: string): boolean => name.startsWith('x-');

function* numbersIn(value: unknown, path: Path = []): Generator<[Path, number]> {
  if (typeof value === 'number') yield [path, value];
  else if (typeof value === 'object' && value !== null)
    for (const [key, member] of Object.entries(value)) yield* numbersIn(member, [...path, key]);
}

/** Far more than a valid entry has. A schema builds an issue for each wrong value, before any can be left out. */
const maxSettings = 10_000;

const countSettings = (value: unknown, path: Path = []): number =>
  typeof value !== 'object' || value === null || isInPayload(path)
    ? 0
    : Object.entries(value).reduce(
        (sum, [key, member]) => sum + 1 + countSettings(member, [...path, key]),
        0,
      );

const checkSections = ({ value, lineOf }: ParsedYaml, file: string, sections: readonly Section[]): void => {
  const members = isObject(value) ? value : {};
  const names = Object.keys(members).filter((name) => !isExtension(name));
  const isSection = (name: string): boolean => sections.some((section) => section === name);
  const wrong = names.find((name) => !isSection(name) || !isObject(members[name]));
  if (names.length > 0 && wrong === undefined) return;
  const expected = sections.map((section) => `"${section}"`).join(' or ');
  const hint = wrong === 'queues' && !isSection(wrong) ? ' For queues, use spool apply.' : '';
  throw fileError(
    file,
    lineOf([wrong ?? 'schedules']),
    `The file must have ${expected}, with a configuration for each name. Other top-level keys must begin with "x-".${hint}`,
  );
};

/** A YAML file with a configuration for each name of its sections. */
export class ApplyFile {
  readonly #issues = new Messages('issues');
  readonly #warnings = new Messages('warnings');
  readonly #members: Readonly<Record<string, unknown>>;
  readonly #yaml: ParsedYaml;

  /** Throws a usage error unless the file has at least one of the sections, and nothing else. */
  constructor(
    text: string,
    private readonly file: string,
    sections: readonly Section[],
    private readonly environment: Environment = {},
  ) {
    this.#yaml = parseYaml(text, file, (parsed) => checkSections(parsed, file, sections));
    const { value, warnings } = this.#yaml;
    for (const { line, message } of warnings) this.#warnings.add(() => `${file}: line ${line}: ${message}`);
    this.#members = isObject(value) ? value : {};
  }

  /** The issues of the entries that have been read, with their lines. */
  get issues(): string[] {
    return this.#issues.lines;
  }

  get warnings(): string[] {
    return this.#warnings.lines;
  }

  has(section: Section): boolean {
    return section in this.#members;
  }

  /** The valid entries of a section. */
  read<Settings>(section: Section, names: z.ZodType, schema: z.ZodType<Settings>): Entry<Settings>[] {
    const entries = this.#members[section];
    return Object.entries(isObject(entries) ? entries : {}).flatMap(([name, written]) => {
      if (this.#issues.hasMore) return [];
      const describe: Describe = (path, message) =>
        `${this.file}: line ${this.#yaml.lineOf([section, name, ...path])}: ${section.slice(0, -1)} ${name}: ${path.length === 0 ? '' : `${path.join('.')}: `}${message}`;
      const named = names.safeParse(name);
      const issuesBefore = this.#issues.count;
      if (countSettings(written) > maxSettings) {
        this.#issues.add(() =>
          describe([], `It has more than ${maxSettings.toLocaleString('en-US')} values outside a payload.`),
        );
        return [];
      }
      // A name alone has every default.
      const entry = this.#readNumbers(section, name, written ?? {}, describe);
      const unexpandedSecrets: Path[] = [];
      const settings = readSettings(entry, {
        textOf: (_, path) => this.#yaml.sourceOf([section, name, ...path]),
        resolve: (value, path) => {
          const source = this.#yaml.sourceOf([section, name, ...path]) ?? '';
          const resolved = this.#resolve(value, source, path, describe);
          if (isUnexpandedSecret(resolved, source, path)) unexpandedSecrets.push(path);
          return resolved;
        },
      });
      if (this.#issues.count > issuesBefore) return [];
      const prepared =
        isObject(settings) && 'task' in settings
          ? { ...settings, task: prepareTask(settings['task']) }
          : settings;
      const parsed = schema.safeParse(prepared, { error: settingIssueMessage });
      for (const issue of [...(named.error?.issues ?? []), ...(parsed.error?.issues ?? [])]) {
        if (issue.code !== 'unrecognized_keys') this.#issues.add(() => describe(issue.path, issue.message));
        else
          for (const key of issue.keys)
            this.#issues.add(() => describe([...issue.path, key], describeUnknownKey(section, key)));
      }
      if (!parsed.success) return [];
      for (const [path, number] of numbersIn(settings)) {
        const source = this.#yaml.sourceOf([section, name, ...path]) ?? String(number);
        const warning = findNumberWarning(number, source, isInPayload(path));
        if (warning !== null)
          this.#warnings.add(() => describe(path, isInPayload(path) ? `${warning} ${exactAdvice}` : warning));
      }
      return [{ name, settings: parsed.data, describe, unexpandedSecrets }];
    });
  }

  #readNumbers(section: Section, name: string, written: unknown, describe: Describe): unknown {
    if (!isObject(written)) return written;
    const refuse = (path: Path, issue: string): void => this.#issues.add(() => describe(path, issue));
    const sourceOf = (path: Path) => this.#yaml.sourceOf([section, name, ...path]);
    if (section === 'queues') return readNumbers(written, { isExact: false, sourceOf, refuse });
    const { [exactSetting]: isExact = false, ...settings } = written;
    if (typeof isExact !== 'boolean') refuse([exactSetting], 'This must be true or false.');
    return readNumbers(settings, { isExact: isExact === true, sourceOf, refuse });
  }

  #resolve(value: unknown, source: string, path: Path, describe: Describe): unknown {
    const issue = findVariableIssue(source, path);
    const warning = findVariableWarning(value, path);
    if (issue !== null) this.#issues.add(() => describe(path, issue));
    else if (warning !== null) this.#warnings.add(() => describe(path, warning));
    const read = readSecret(value, path, this.environment);
    if (read === null) return value;
    if ('secret' in read) return read.secret;
    this.#issues.add(() => describe(path, read.issue));
    return null;
  }
}
