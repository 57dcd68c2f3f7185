import { JsonText } from '@spool/client';

/** A long and a decimal that a double would round. The decimal also loses its scale if it is normalised. */
export const exactNumbers = (index = 0) => ({
  serial: new JsonText(String(2n ** 63n - 1n - BigInt(index))),
  amount: new JsonText(`1234567890123456789${index}.10`),
});

/** Whether JSON text has both numbers, character for character. */
export const hasExactNumbers = (json: string, index = 0): boolean =>
  Object.entries(exactNumbers(index)).every(
    ([name, { text }]) => new RegExp(`"${name}"\\s*:\\s*([^\\s,}]+)`).exec(json)?.[1] === text,
  );
