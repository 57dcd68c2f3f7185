import { codeBlocksOf } from '@spool/test-bed/support/manual.js';

export const guide = 'docs/guides/python.md';
export const specification = 'docs/specification/python.md';

/** The only block of the guide and the specification that contains a text. */
export const shown = (text: string): string => {
  const [block, ...others] = [guide, specification]
    .flatMap(codeBlocksOf)
    .filter(({ code }) => code.includes(text));
  if (block === undefined || others.length > 0)
    throw new Error(`${guide} and ${specification} have not exactly one block with ${text}.`);
  return block.code;
};
