import { secondMs } from '../../shared/time.js';

const timeoutSeconds = { assumed: 5, most: 60 } as const;
/** The fraction of the scraper's timeout to spend waiting for the database. The rest is left for the response. */
const waitedPart = 0.8;

/** How long a scrape may wait for the database, based on the timeout header that Prometheus sends. */
export const scrapeWaitMsOf = (header: unknown): number => {
  const seconds = Number(header);
  return (
    Math.min(seconds > 0 ? seconds : timeoutSeconds.assumed, timeoutSeconds.most) * secondMs * waitedPart
  );
};
