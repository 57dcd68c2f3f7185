import type { Deadline } from '../deadline.js';
import type { ResponseHead } from '../errors.js';

export interface HttpRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | null;
}

export interface HttpResponse {
  readonly head: ResponseHead;
  readonly text: string;
}

/** A response whose body is still arriving. */
export interface OpenResponse {
  readonly head: ResponseHead;
  /** Returns the next part of the body, or undefined at its end. */
  read(): Promise<Uint8Array | undefined>;
  close(): void;
}

/** Sends the client's requests, with `node:http` or with `fetch`. */
export interface Sender {
  /** Whether concurrent enqueues can share a request, because no code of the program needs to see each one. */
  readonly allowsMerging: boolean;
  /** Sends a request and reads its whole response. */
  send(request: HttpRequest, deadline: Deadline): Promise<HttpResponse>;
  /** Sends a request whose response is a stream. */
  open(request: HttpRequest, signal: AbortSignal | undefined): Promise<OpenResponse>;
}
