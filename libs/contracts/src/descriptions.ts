/** Builds the longer descriptions of the OpenAPI document, which are Markdown. */
import { z } from 'zod';

/** Joins paragraphs. The result has the type `string`, so that the text does not become part of a route's type. */
export const paragraphs = (...texts: readonly string[]): string => texts.join('\n\n');

/** A list of names with their meanings. */
export const meaningsOf = (meanings: Readonly<Record<string, string>>): string =>
  Object.entries(meanings)
    .map(([name, meaning]) => `- \`${name}\`: ${meaning}`)
    .join('\n');

/** An enumeration whose description explains each value. */
export const describedEnum = <Value extends string>(
  summary: string,
  meanings: Readonly<Record<Value, string>>,
) => z.enum(Object.keys(meanings) as [Value, ...Value[]]).describe(paragraphs(summary, meaningsOf(meanings)));
