export function parseSettings(text: string, isWanted?: (name: string) => boolean): Record<string, string>;

export function withSettingsFile(
  environment: NodeJS.ProcessEnv,
  place: { directory: string; file?: string | undefined },
): NodeJS.ProcessEnv;
