const tools = new Set(['signal', 'logger', 'log', 'progress', 'followUp']);

/**
 * Makes `JSON.stringify` and `inspect` show only the fields of a task, so that logging a task does not take its signal.
 * The methods use no private field, because a logger that redacts calls them on a copy.
 */
export class LoggableTask {
  toJSON(): object {
    const names = Object.keys(this).filter((name) => !tools.has(name));
    return Object.fromEntries(names.map((name): [string, unknown] => [name, Reflect.get(this, name)]));
  }

  [Symbol.for('nodejs.util.inspect.custom')](): object {
    return this.toJSON();
  }
}
