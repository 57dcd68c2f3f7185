/** Recognises a change of this tab in what Spool has stored, after the answer to the change was lost. */
import { JsonText, SpoolProblem } from '@spool/client';
import { limits, type PushSecret } from '@spool/contracts';
import { client } from './client.js';
import { sendOrFind } from './lost-answers.js';

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** Whether Spool shows every value that was sent. It adds defaults for those that were left out. */
export const hasValues = (stored: unknown, sent: unknown): boolean => {
  if (sent === undefined) return true;
  if (sent instanceof JsonText)
    return stored instanceof JsonText && JSON.stringify(stored) === JSON.stringify(sent);
  if (!isObject(sent) || !isObject(stored)) return (stored ?? null) === sent;
  if (Array.isArray(sent) && sent.length !== stored['length']) return false;
  return Object.entries(sent).every(([name, value]) => hasValues(stored[name], value));
};

interface VersionedSave<Subject> {
  readonly name: readonly unknown[];
  /** The version that the save replaces; undefined if it creates its subject. */
  readonly version: number | undefined;
  /** The values of the save that a read shows as they were sent. */
  readonly values: unknown;
  readonly send: () => Promise<Subject>;
  readonly read: () => Promise<Subject>;
}

/** Saves a queue or a schedule. The next version is this save if it is new enough and has its values. */
export const saveVersion = <Subject extends { readonly version: number; readonly updatedAt: string }>({
  name,
  version = 0,
  values,
  send,
  read,
}: VersionedSave<Subject>): Promise<Subject> =>
  sendOrFind({
    name: [...name, version],
    send,
    find: async (sinceMs) => {
      const stored = await read();
      const isNext = stored.version === version + 1 && Date.parse(stored.updatedAt) >= sinceMs;
      return isNext && hasValues(stored, values) ? stored : undefined;
    },
  });

/** The settings of a push without those that a read hides. */
export const shownOfPush = (push: object): object => ({
  ...push,
  url: undefined,
  headers: undefined,
  secret: undefined,
});

/** Rotates a signing secret. A second rotation would end the secret that the receiver still uses. */
export const rotateOnce = (
  name: readonly unknown[],
  rotate: () => Promise<PushSecret>,
  read: () => Promise<PushSecret>,
): Promise<PushSecret> =>
  sendOrFind({
    name,
    send: rotate,
    find: async (sinceMs) => {
      const stored = await read();
      const { previousUntil } = stored;
      return previousUntil !== null && Date.parse(previousUntil) - limits.pushSecretOverlapMs >= sinceMs
        ? stored
        : undefined;
    },
  });

/** Whether a task does not exist. */
export const isTaskGone = (id: string): Promise<boolean> =>
  client.tasks.get(id).then(
    () => false,
    (error: unknown) => {
      if (error instanceof SpoolProblem && error.code === 'task_not_found') return true;
      throw error;
    },
  );
