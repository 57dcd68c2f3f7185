/** The log to which migrations report their progress. */
export interface MigrationLog {
  info(sentence: string): void;
  warn(sentence: string): void;
}

export const silentLog: MigrationLog = { info: () => undefined, warn: () => undefined };

const firstReportMs = 2_000;
const reportIntervalMs = 10_000;

export const secondsSince = (startedMs: number): number =>
  Math.round((performance.now() - startedMs) / 1_000);

/** Reports at intervals for as long as the work takes. Quick work is not reported. */
export const reportingWhile = async <Result>(
  work: Promise<Result>,
  report: (seconds: number) => void,
): Promise<Result> => {
  const startedMs = performance.now();
  const reportNow = (): void => {
    report(secondsSince(startedMs));
    timer = setTimeout(reportNow, reportIntervalMs);
  };
  let timer = setTimeout(reportNow, firstReportMs);
  try {
    return await work;
  } finally {
    clearTimeout(timer);
  }
};
