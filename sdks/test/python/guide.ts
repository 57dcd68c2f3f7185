import { codeBlocksOf } from '@spool/test-bed/support/manual.js';

export const guide = 'docs/guides/python.md';

/** The only block of the guide that contains a text. */
export const shown = (text: string): string => {
  const [block, ...others] = codeBlocksOf(guide).filter(({ code }) => code.includes(text));
  if (block === undefined || others.length > 0)
    throw new Error(`${guide} has not exactly one block with ${text}.`);
  return block.code;
};
