import { existsSync, readdirSync, readFileSync } from 'node:fs';

interface ProcessEntry {
  readonly id: number;
  readonly parent: number;
  readonly session: number;
}

const hasProcessFiles = existsSync('/proc/self/stat');

const entryOf = (name: string): ProcessEntry[] => {
  try {
    const text = readFileSync(`/proc/${name}/stat`, 'latin1');
    // The name of the program stands in parentheses, and may contain any character.
    const [state, parent, , session] = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return state === 'Z' ? [] : [{ id: Number(name), parent: Number(parent), session: Number(session) }];
  } catch {
    return [];
  }
};

const send = (target: number, signal: NodeJS.Signals): boolean => {
  try {
    return process.kill(target, signal);
  } catch {
    return false;
  }
};

/**
 * The processes of a command that leads its own session. On Linux these include descendants in other groups and
 * sessions, as `timeout` and `setsid` make them. Elsewhere they are the members of its group.
 */
export class CommandProcesses {
  /** Kept between signals: a descendant in another session cannot be found after the end of its parent. */
  readonly #sessions: Set<number>;

  constructor(readonly leader: number) {
    this.#sessions = new Set([leader]);
  }

  /** Whether any of them runs. */
  get areRunning(): boolean {
    return hasProcessFiles ? this.#find().length > 0 : send(-this.leader, 'SIGCONT');
  }

  signal(name: NodeJS.Signals): void {
    const found = hasProcessFiles ? this.#find() : [];
    // The signal to the group also reaches a child that was started after the search.
    if (name === 'SIGKILL' || !hasProcessFiles) send(-this.leader, name);
    for (const id of found) send(id, name);
  }

  #find(): number[] {
    const all = readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? entryOf(name) : []));
    for (;;) {
      const ids = new Set(all.filter(({ session }) => this.#sessions.has(session)).map(({ id }) => id));
      const others = all.filter(({ id, parent }) => ids.has(parent) && !ids.has(id));
      if (others.length === 0) return [...ids];
      for (const { session } of others) this.#sessions.add(session);
    }
  }
}
