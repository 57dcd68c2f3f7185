import { hasUnexpandedVariable } from '@spool/contracts';
import { environmentSchema } from './settings.js';
import type { Variables } from './tracing-settings.js';

/** The settings whose text is meant as it is, even if it looks like a variable. */
export const quotedSettings = (variables: Variables): string[] =>
  variables['SPOOL_QUOTED_SETTINGS']?.split(',') ?? [];

/**
 * Returns an issue for each setting with a `${NAME}`. Kubernetes, systemd and `docker run --env-file` pass such a text on
 * as it is, and it would become a password that anybody can guess.
 */
export const unexpandedSettings = (variables: Variables, isRead: (setting: string) => boolean): string[] => {
  const quoted = quotedSettings(variables);
  return Object.keys(environmentSchema.shape)
    .filter((name) => isRead(name) && !quoted.includes(name) && hasUnexpandedVariable(variables[name] ?? ''))
    .map(
      (name) =>
        `${name} has a \${NAME} that nothing has expanded: give the value itself. If you mean this text, set SPOOL_QUOTED_SETTINGS=${name}`,
    );
};
