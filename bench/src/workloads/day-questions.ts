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
  title: "An operator's questions",
  purpose: 'How long each question takes after a day of traffic, and how many requests and rows it needs.',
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
