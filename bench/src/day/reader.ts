export interface Page {
  /** Tasks have an `id`, and runs a `taskId`. */
  readonly items: readonly { readonly id?: string; readonly taskId?: string }[];
  readonly nextCursor: string | null;
}

export type Query = Readonly<Record<string, string>>;

/** Makes an operator's requests without retries, and counts them. */
export class Reader {
  requests = 0;

  constructor(private readonly api: { readonly url: string; readonly apiKey: string }) {}

  /** With a body, the request is a POST. */
  async text(path: string, query: Query = {}, body?: unknown): Promise<string> {
    this.requests += 1;
    const response = await fetch(`${this.api.url}${path}?${new URLSearchParams(query).toString()}`, {
      headers: { authorization: `Bearer ${this.api.apiKey}`, 'content-type': 'application/json' },
      ...(body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) }),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${path} got ${response.status}: ${text}`);
    return text;
  }

  async json<Body>(path: string, query?: Query, body?: unknown): Promise<Body> {
    return JSON.parse(await this.text(path, query, body)) as Body;
  }

  /** Follows the cursors until the list ends, `wanted` ids are found or the signal aborts. */
  async ids(path: string, query: Query, wanted: number, signal: AbortSignal) {
    const ids: number[] = [];
    for (let next = query; ;) {
      const { items, nextCursor } = await this.json<Page>(path, next);
      ids.push(...items.map(({ id, taskId }) => Number(taskId ?? id)));
      const isWhole = nextCursor === null || ids.length >= wanted;
      if (isWhole || signal.aborted) return { ids: ids.slice(0, wanted), isWhole };
      next = { ...query, cursor: nextCursor };
    }
  }
}
