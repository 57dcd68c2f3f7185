import { codeBlocksOf } from '@spool/test-bed/support/manual.js';

export const guide = 'docs/guides/python.md';
const pages = [guide, 'docs/guides/fastapi.md', 'docs/guides/django.md'];

/** The only block of these pages that contains a text. */
export const shown = (text: string): string => {
  const [block, ...others] = pages.flatMap(codeBlocksOf).filter(({ code }) => code.includes(text));
  if (block === undefined || others.length > 0)
    throw new Error(`${pages.join(', ')} have not exactly one block with ${text}.`);
  return block.code;
};
