import type { Type } from '@nestjs/common';
import { QueueStatsRecorder } from '@spool/api/core/statistics/stats-recorder.js';
import type { SpoolApplication } from '@spool/api/create-application.js';
import { type Job, JOBS, JobScheduler } from '@spool/api/scheduler/job-scheduler.js';

/**
 * Stops the scheduled jobs of a replica, or only the given ones, and waits for their runs under way. Neither an interval
 * nor new work starts them then, but a test can still call `run`. Returns a function that lets them start again.
 */
export const stopJobs = async (
  { app }: SpoolApplication,
  ...only: readonly Type<Job>[]
): Promise<() => void> => {
  const scheduler = app.get(JobScheduler);
  const jobs = only.length === 0 ? app.get<Job[]>(JOBS) : only.map((job) => app.get(job));
  const mayStart = scheduler['mayStart'].bind(scheduler);
  scheduler['mayStart'] = (job) => !jobs.includes(job) && mayStart(job);
  await scheduler['workCheck'].finish();
  await Promise.all(jobs.flatMap((job) => scheduler['running'].get(job) ?? []));
  return () => {
    scheduler['mayStart'] = mayStart;
  };
};

/** Does some work while no scheduled job of the replica runs, so that no job adds to a count. */
export const withoutJobs = async (
  application: SpoolApplication,
  work: () => Promise<void>,
): Promise<void> => {
  const startJobs = await stopJobs(application);
  try {
    await work();
  } finally {
    startJobs();
  }
};

/** Has replicas write all the statistics that they have counted so far. */
export const writeStatistics = async (
  ...replicas: readonly { readonly application: SpoolApplication }[]
): Promise<void> => {
  await Promise.all(
    replicas.map(async ({ application }) => {
      const recorder = application.app.get(QueueStatsRecorder);
      // The first call may only join a job's flush, which lacks what was counted since it began.
      await recorder.flush();
      await recorder.flush();
    }),
  );
};
