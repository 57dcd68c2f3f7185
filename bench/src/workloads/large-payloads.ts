/** Payloads just below the limit, in the shapes that cost a parser the least and the most. */
const payloadBytes = 243 * 1024;

const listOf = (itemOf: (index: number) => unknown): unknown[] => {
  const items: unknown[] = [];
  for (let bytes = 0; bytes < payloadBytes; bytes += JSON.stringify(items.at(-1)).length + 1)
    items.push(itemOf(items.length));
  return items;
};

export const largePayloads = {
  text: () => ({ text: 'Lorem ipsum dolor sit amet. '.repeat(payloadBytes / 28) }),
  objects: () => ({
    items: listOf((id) => ({
      id,
      sku: `SKU-${id}`,
      quantity: id % 7,
      price: (((id * 37) % 9_973) + 1) / 100,
    })),
  }),
  numbers: () => ({ values: listOf((index) => Math.sin(index + 1)) }),
};

export type Shape = keyof typeof largePayloads;

export const shapes: readonly Shape[] = ['text', 'objects', 'numbers'];
