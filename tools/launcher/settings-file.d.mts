export function parseSettings(text: string): Record<string, string>;

export function withSettingsFile(
  environment: NodeJS.ProcessEnv,
  place: { directory: string; file?: string | undefined },
): NodeJS.ProcessEnv;
