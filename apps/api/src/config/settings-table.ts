import { z } from 'zod';
import { environmentSchema } from './settings.js';

/** The table of settings in docs/reference/settings.md, in Markdown. */
export const settingsTable = (): string => {
  const rows = Object.entries(environmentSchema.shape).map(([variable, schema]) => {
    const fallback = schema.safeParse(undefined).data;
    let inner: z.core.$ZodType = schema;
    while (inner instanceof z.ZodDefault || inner instanceof z.ZodNullable) inner = inner.unwrap();
    return [
      `\`${variable}\``,
      schema.description,
      typeof fallback === 'string' || typeof fallback === 'number' ? `\`${fallback}\`` : '',
      z.globalRegistry.get(inner)?.range,
    ];
  });
  const head = [
    ['variable', 'meaning', 'default', 'allowed values'],
    ['---', '---', '---', '---'],
  ];
  return [...head, ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
};
