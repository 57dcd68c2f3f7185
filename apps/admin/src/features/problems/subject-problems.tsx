import { hasDeadTasks, type HealthProblem, linesOf } from '@spool/contracts';
import type { ReactNode } from 'react';
import { useProblems, useProblemsWith } from '../../api/monitoring.js';
import { FactSkeletons, PartUnknown } from '../reads/query-result.js';
import { writeOutagesOf } from './problem-count.js';
import { ProblemList, UnlistedProblems, WriteOutages } from './problem-list.js';
import { sortLines } from './problem-order.js';

/** What a page shows. A thread's `scope` is the queue whose own thread it is, or null for the installation. */
interface Subject {
  readonly type: HealthProblem['subject']['type'];
  readonly id: string;
  readonly scope?: string | null;
}

const isSame = ({ subject }: HealthProblem, { type, id, scope = null }: Subject): boolean =>
  subject.type === type && subject.id === id && subject.scope === scope;

const useProblemsOf = ({ type, id }: Subject) =>
  useProblemsWith(type === 'queue' ? { queue: id } : { subjectType: type, subjectId: id });

interface SubjectProblemsProps {
  readonly subject: Subject;
  /** Kinds that the page tells in its own way. */
  readonly except?: readonly HealthProblem['kind'][];
}

/** The problems of what a page shows; nothing while it has none. A queue also has those of everything in it. */
export const SubjectProblems = ({ subject, except = [] }: SubjectProblemsProps) => {
  const isQueue = subject.type === 'queue';
  const { data, error } = useProblemsOf(subject);
  if (data === undefined) return error !== null && <PartUnknown name="Problems" error={error} />;
  const own = data.items.filter(
    (problem) => (isQueue || isSame(problem, subject)) && !except.includes(problem.kind),
  );
  if (own.length === 0 && writeOutagesOf(data).length === 0) return null;
  const isHere = (problem: HealthProblem): boolean =>
    isSame(problem, subject) &&
    !['held-threads', 'expired-tasks'].includes(problem.kind) &&
    !hasDeadTasks(problem);
  return (
    <section className="subject-problems" aria-label="Problems">
      <WriteOutages problems={data} />
      {own.length > 0 && (
        <ProblemList
          lines={sortLines(linesOf(own))}
          queue={isQueue ? subject.id : undefined}
          isHere={isHere}
        />
      )}
      {isQueue && <UnlistedProblems problems={data} />}
    </section>
  );
};

/** Why Spool cannot write, for a page that lists no other problems. */
export const WriteProblems = () => {
  const { data } = useProblems();
  if (data === undefined || writeOutagesOf(data).length === 0) return null;
  return (
    <section className="subject-problems" aria-label="Problems">
      <WriteOutages problems={data} />
    </section>
  );
};

/** The problems of a thread or a schedule, and then its page. The page waits for them, because they would move it. */
export const BelowProblems = ({
  children,
  ...problems
}: SubjectProblemsProps & { readonly children: ReactNode }) => {
  const { isFetched } = useProblemsOf(problems.subject);
  if (!isFetched) return <FactSkeletons />;
  return (
    <>
      <SubjectProblems {...problems} />
      {children}
    </>
  );
};
