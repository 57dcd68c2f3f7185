import type { HealthProblem, HealthProblems } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { countProblems } from '../../features/problems/problem-count.js';
import { groupByQueue } from '../../features/problems/problem-groups.js';
import { FailingChannelList, ProblemList, WriteOutages } from '../../features/problems/problem-list.js';

const silenceOf = ({ kind, queue }: HealthProblem) => (
  <span>
    <Link to="/alerts" search={{ silence: queue, kind }} aria-label={`Silence ${kind} in ${queue}`}>
      Silence
    </Link>
  </span>
);

/** The problems that the Overview lists, each with a link to its silence. */
export const AlertProblems = ({ problems }: { readonly problems: HealthProblems }) => {
  const { items, failingChannels = [] } = problems;
  const { problemsText, notesText } = countProblems(problems);
  return (
    <>
      <p className="faint section-text">{`${problemsText} ${notesText}`.trim()}.</p>
      <WriteOutages problems={problems} />
      {failingChannels.length > 0 && <FailingChannelList channels={failingChannels} />}
      <ProblemList lines={groupByQueue(items).flatMap(({ lines }) => lines)} actionOf={silenceOf} />
    </>
  );
};
