import type { Endpoint } from '../sides/side.js';
import { SpoolSide } from '../sides/spool-side.js';

export const withSpool = async <Result>(
  endpoint: Endpoint,
  use: (side: SpoolSide) => Promise<Result>,
): Promise<Result> => {
  const side = await SpoolSide.start(endpoint);
  try {
    return await use(side);
  } finally {
    await side.close();
  }
};
