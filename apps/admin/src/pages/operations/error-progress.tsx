import {
  changedCounts,
  describePassing,
  formatCount,
  type OperationDetail,
  type OperationGroup,
} from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { IconCheck, IconDots, IconMinus, IconX } from '@tabler/icons-react';
import { useResumeGroup, useRetryCanaries } from '../../api/operations.js';
import { useMissingPermission } from '../../api/session.js';
import { InQueue } from '../../features/addresses/queue-name.js';
import { showFailure } from '../../features/changes/toasts.js';
import { ErrorCause } from '../../features/errors/error-cause.js';
import { errorOfGroup } from '../../features/errors/error-text.js';
import { isFinished } from '../../features/operations/operation-text.js';
import { ActionButton, ConfirmedAction } from '../../ui/buttons/buttons.js';
import { OutcomeBar } from '../../ui/charts/outcome-bar.js';
import { Section } from '../../ui/page/page.js';
import { describeAnyway, describeErrorProgress, failingCanariesOf } from './error-progress-text.js';
import { currentOutcomes, restartOutcomes } from './operation-progress.js';
import './error-progress.css';

interface GroupProps {
  readonly operation: OperationDetail;
  readonly group: OperationGroup;
}

const canaryLooks = {
  restarted: { text: 'has not finished', tone: 'waiting', Icon: IconDots },
  passed: { text: 'completed', tone: 'done', Icon: IconCheck },
  failed_again: { text: 'died again', tone: 'dead', Icon: IconX },
  removed: { text: 'was deleted or cancelled', tone: 'failed', Icon: IconMinus },
  undone: { text: 'was undone', tone: 'returned', Icon: IconMinus },
} as const;

const maxShownCanaries = 10;

const Canaries = ({ canaries }: Pick<OperationGroup, 'canaries'>) => (
  <div className="canaries">
    {canaries.slice(0, maxShownCanaries).map(({ id, newId, outcome }) => {
      const { text, tone, Icon } = canaryLooks[outcome];
      const taskId = outcome === 'undone' ? id : (newId ?? id);
      const label = `Canary task ${taskId} ${text}`;
      return (
        <Link
          key={id}
          to="/tasks/$taskId"
          params={{ taskId }}
          data-tone={tone}
          title={label}
          aria-label={label}
        >
          <Icon size={12} stroke={3} aria-hidden />
        </Link>
      );
    })}
    {canaries.length > maxShownCanaries && (
      <span className="faint">and {formatCount(canaries.length - maxShownCanaries)} more</span>
    )}
  </div>
);

const hasDeadCanary = ({ deadCanaries, state }: OperationGroup): boolean =>
  deadCanaries.length > 0 && state !== 'canary';

/** A canary task that stays dead needs a restart, also when its error has no task left or has passed since. */
const ErrorActions = ({ operation, group }: GroupProps) => {
  const { state, pending, behind, triable, deadCanaries } = group;
  const disabledReason = useMissingPermission('operate');
  const resume = useResumeGroup(operation.id, group.group);
  const isDelayed =
    state === 'canary' &&
    (failingCanariesOf(group, operation).length > 0 ||
      (operation.pausedKeys ?? []).some(({ queue }) => queue === group.queue));
  const hasRest = (state === 'stopped' || isDelayed) && pending > 0;
  const isBlocking = hasRest || (behind > 0 && state !== 'canary');
  const hasDead = hasDeadCanary(group);
  if (isFinished(operation) || !(isBlocking || hasDead)) return null;
  const shared = { disabledReason, isBusy: resume.isPending };
  const notifyFailure = (error: Error) => showFailure('The operation did not go on', error);
  const anyway = hasRest ? `Restart ${formatCount(pending)} anyway` : 'Go on anyway';
  return (
    <div className="error-progress-actions">
      {hasDead && (
        <ActionButton
          {...shared}
          label={`Restart the ${deadCanaries.length === 1 ? 'task' : formatCount(deadCanaries.length)} that died${isBlocking ? ' and go on' : ''}`}
          variant="filled"
          isHidden={false}
          onClick={() => resume.run({ restart: 'canary', deadFirst: true }, { notifyFailure })}
        />
      )}
      {triable > 0 && (
        <ActionButton
          {...shared}
          label={`Try ${formatCount(triable)} more`}
          variant={hasDead ? 'default' : 'filled'}
          isHidden={false}
          onClick={() => resume.run({ restart: 'canary' }, { notifyFailure })}
        />
      )}
      <ConfirmedAction
        {...shared}
        label={anyway}
        isHidden={!isBlocking}
        title={`${anyway}?`}
        confirmLabel={describePassing(group) === null ? 'Go on without a canary' : 'Go on out of order'}
        onConfirm={(close) => resume.run({ restart: 'rest' }, { notify: close, notifyFailure })}
      >
        {describeAnyway(group)}
      </ConfirmedAction>
    </div>
  );
};

const ErrorRow = ({ operation, group }: GroupProps) => {
  const { queue, pending, failed, undone } = group;
  const { headline, tone, notes } = describeErrorProgress(group, operation);
  const current = changedCounts(group);
  return (
    <li>
      <Link to="/dlq" search={{ group: group.group, queue }} className="plain-link error-link">
        <ErrorCause compact {...errorOfGroup(group, group.total)} />
        <InQueue queue={queue} />
      </Link>
      <Canaries canaries={group.canaries} />
      <OutcomeBar
        isSlim={false}
        outcomes={
          current === null
            ? [
                ...restartOutcomes(group),
                { name: 'dead again', tone: 'returned', count: undone },
                { name: 'not processed', tone: 'failed', count: failed },
                { name: 'not restarted', tone: 'pending', count: pending },
              ]
            : currentOutcomes(current)
        }
      />
      <div className="error-progress-result">
        <div>
          <p data-result={tone}>{headline}</p>
          {notes.length > 0 && <p className="faint">{notes.join(', and ')}</p>}
        </div>
        <ErrorActions operation={operation} group={group} />
      </div>
    </li>
  );
};

/** One fix often serves several errors. Going on without a canary stays a decision for each error. */
const RetryAllCanaries = ({ operation }: Pick<GroupProps, 'operation'>) => {
  const { run, isPending } = useRetryCanaries(operation.id);
  const groups = (operation.groups ?? []).filter(hasDeadCanary);
  const count = groups.reduce((sum, { deadCanaries }) => sum + deadCanaries.length, 0);
  return (
    <ActionButton
      label={`Try all ${formatCount(count)} dead canary tasks again`}
      isHidden={groups.length < 2 || isFinished(operation)}
      disabledReason={useMissingPermission('operate')}
      isBusy={isPending}
      onClick={() =>
        run(
          groups.map(({ group }) => group),
          { notifyFailure: (error) => showFailure('Not every error went on', error) },
        )
      }
    />
  );
};

/** The count of deaths never falls, so a row stays under the pointer when its error is tried again. */
const hasDied = ({ verified }: OperationGroup): number => Number(verified.failedAgain > 0);

/** The canary, the progress and the result of each error of a restart. Errors whose tasks died again come first. */
export const ErrorProgressList = ({ operation }: Pick<GroupProps, 'operation'>) => {
  const { groups = [] } = operation;
  if (groups.length === 0) return null;
  return (
    <Section title="Errors" aside={<RetryAllCanaries operation={operation} />}>
      <div className="error-progress">
        <div className="error-progress-head faint" aria-hidden>
          <span>Error</span>
          <span>Canary</span>
          <span>Progress</span>
          <span>Result</span>
        </div>
        <ul aria-label="Progress of each error">
          {groups
            .toSorted((left, right) => hasDied(right) - hasDied(left))
            .map((group) => (
              <ErrorRow key={group.group} operation={operation} group={group} />
            ))}
        </ul>
      </div>
    </Section>
  );
};
