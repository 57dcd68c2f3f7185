import { issueMessage } from '@spool/contracts';
import { InvalidArgumentError } from 'commander';
import type { z } from 'zod';
import { everyNumber, hasMembers, prepareTask, type KeepsNumber } from '../exact-numbers.js';
import { parseJson } from './json.js';
import { readMembers, wholeNumbersAsText } from './settings.js';

type ParsedTask<Task> = { readonly task: Task } | { readonly issue: string };

/** Parses the JSON of one whole task, such as a follow-up, and validates it as the service does. */
export const parseTaskText = <Schema extends z.ZodType>(
  schema: Schema,
  text: string,
  keeps: KeepsNumber,
): ParsedTask<z.input<Schema>> => {
  const parsed = parseJson(text, keeps);
  if ('issue' in parsed) return parsed;
  if (!hasMembers(parsed.value)) return { issue: 'It is not a task: write an object such as {"payload":1}.' };
  const task = readMembers(parsed.value, wholeNumbersAsText);
  const [issue] = schema.safeParse(prepareTask(task), { error: issueMessage }).error?.issues ?? [];
  if (issue === undefined) return { task: task as z.input<Schema> };
  return { issue: issue.path.length === 0 ? issue.message : `/${issue.path.join('/')}: ${issue.message}` };
};

/** The same for the value of an option. Pass the task to `withKeptNumbers` once all options are known. */
export const taskArgument = <Schema extends z.ZodType>(schema: Schema, text: string): z.input<Schema> => {
  const parsed = parseTaskText(schema, text, everyNumber);
  if ('issue' in parsed) throw new InvalidArgumentError(parsed.issue);
  return parsed.task;
};
