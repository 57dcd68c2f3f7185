import type { startInBackground } from './commands.ts';

export interface ImageConfig {
  User: string;
  Cmd: string[];
  Healthcheck: { Test: string[] };
}

export interface ContainerOptions {
  /** Default: the image's user. */
  user: string | undefined;
  /** `NAME=value` */
  variables: string[];
}

/** A container that runs the image's own command, on the network of this machine. */
export interface Container extends ReturnType<typeof startInBackground> {
  /** Runs a further program in the container, and returns its output. */
  exec(command: readonly string[]): Promise<string>;
  /** Sends SIGTERM to the main process only. */
  terminate(): Promise<unknown>;
  remove(): Promise<unknown>;
}

export interface Image {
  /** What built the image, and on which base. */
  description: string;
  config: ImageConfig;
  start(options: ContainerOptions): Promise<Container>;
  remove?(): Promise<unknown>;
}

/** Builds the Dockerfile of a checkout. The caller removes `directory`, which is for temporary files. */
export type Engine = (context: {
  checkout: string;
  directory: string;
  signal: AbortSignal;
}) => Promise<Image>;
