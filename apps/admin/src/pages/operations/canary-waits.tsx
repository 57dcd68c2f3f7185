/** Says why the canary tasks of a restart have not ended. */
import { Box } from '@mantine/core';
import { distinctWaits, type OperationDetail } from '@spool/contracts';
import { useExplanations } from '../../api/operation-tasks.js';
import { TaskLink } from '../../features/addresses/links.js';
import { ErrorCause } from '../../features/errors/error-cause.js';
import { AuthoredText } from '../../features/reads/authored-text.js';
import { describeExplanation } from '../../features/tasks/explanation.js';
import { useNow } from '../../ui/time/time.js';

export const CanaryWaits = ({ operation }: { readonly operation: OperationDetail }) => {
  const { awaitedCanaries = [], retrying = [] } = operation;
  const waits = distinctWaits(useExplanations(awaitedCanaries));
  const nowMs = useNow();
  if (waits.length === 0) return null;
  return (
    <Box component="section" aria-label="What the canary waits for" mb="sm">
      {waits.map(({ id, explanation }) => {
        const failure = retrying.find((task) => task.id === id);
        return (
          <p className="canary-wait" key={id}>
            The restart waits for canary task <TaskLink id={id} />.{' '}
            <AuthoredText text={describeExplanation(explanation, { taskId: id, nowMs })} />
            {failure !== undefined && (
              <>
                {' '}
                Its latest error:{' '}
                <ErrorCause
                  inline
                  error={{ type: failure.errorType, message: failure.message }}
                  rootCause={failure.rootCause}
                  headline={failure.headline}
                />
              </>
            )}
          </p>
        );
      })}
    </Box>
  );
};
