/**
 * The workload `day`. A question is a lookup that an operator might make, such as listing the tasks of a
 * thread. The workload reads pages until it has 50 items or the list ends. It reports the duration and the
 * number of requests from the first try. The question for the strips of threads is repeated until
 * the response is complete, and it also reports the time of the first response.
 *
 * The number of rows read comes from the server's `Handler_read` counters, which also count the background
 * jobs. To reduce that noise, the workload reports the lowest row count of three tries if a question takes
 * less than 2 s. If the service caches an answer, such as the list of problems, the row count is therefore
 * almost zero.
 *
 * A list that is filtered by thread, time, type, word or tag must contain exactly the expected ids. If a
 * question reaches the time limit in `--seconds`, the result says so, and the ids found until then must be
 * correct. Every other question must succeed and return some data.
 */
import { askQuestions, defaultPatienceMs } from '../day/ask.js';
import type { DayWorkload } from '../day/day-workload.js';
import { awaitIdSpans } from '../day/id-spans.js';
import { withCopyOf } from '../day/kept-days.js';
import { checkDatabase } from '../day/programs.js';
import { topics } from '../day/questions.js';
import { withSpool } from '../day/with-spool.js';
import { chosenOf, durationMsOf } from '../variants.js';
import { serviceMemory } from './plain-http.js';

const variants = [...topics, 'check'] as const;

export const dayQuestions: DayWorkload = {
  question:
    "How long do an operator's questions take after a day of traffic, and how many requests and rows do they need?",
  variants,
  run: (day, _size, endpoint, choice) =>
    withCopyOf(day, endpoint, [], (copy) =>
      withSpool(copy, async (side) => {
        const chosen = chosenOf(variants, choice);
        const asked = chosen.filter((variant) => variant !== 'check');
        return [
          { readings: await awaitIdSpans(copy.url, day.shape) },
          await askQuestions(side, day.shape, asked, durationMsOf(defaultPatienceMs, 1, choice)),
          { readings: serviceMemory(side) },
          { readings: [{ metric: 'heap of the service', unit: 'MB', value: await side.api.heapMb() }] },
          ...(chosen.includes('check') ? [await checkDatabase(copy)] : []),
        ];
      }),
    ),
};
