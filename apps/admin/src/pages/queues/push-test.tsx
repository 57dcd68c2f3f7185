import { Textarea } from '@mantine/core';
import { formatCount, type PushTest } from '@spool/contracts';
import { useState } from 'react';
import { useTestPush } from '../../api/push.js';
import { ErrorCause } from '../../features/errors/error-cause.js';
import { describeError } from '../../features/reads/query-result.js';
import { DialogForm } from '../../ui/buttons/buttons.js';
import { releaseEdits } from '../../ui/forms/unsaved-edits.js';
import { UntrustedBlock } from '../../ui/text/text.js';

const isJson = (text: string): boolean => {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
};

const TestResult = ({
  test: { delivered, status, body, error, durationMs },
}: {
  readonly test: PushTest;
}) => (
  <>
    <p>
      <strong>{delivered ? 'Delivered.' : 'Not delivered.'}</strong>{' '}
      {status === null ? 'No response' : `Status ${status}`} after {formatCount(durationMs)} ms.
    </p>
    {status === null && error !== null && <ErrorCause error={error} />}
    {body !== '' && <UntrustedBlock label="Body of the response" text={body} />}
  </>
);

/** Sends test requests to the receiver of a queue, and shows the latest response. */
export const PushTestForm = ({ queue }: { readonly queue: string }) => {
  const [payload, setPayload] = useState('{}');
  const { run, isPending, data, error } = useTestPush(queue);
  const isValid = isJson(payload);
  return (
    <DialogForm
      submitLabel="Send"
      isBusy={isPending}
      isDisabled={!isValid}
      onSubmit={() => run(payload, { onSuccess: () => releaseEdits('dialog') })}
    >
      <p className="dialog-text">
        The receiver gets a signed task of the type <code>spool.test</code>. Nothing is enqueued.
      </p>
      <Textarea
        label="Payload"
        data-autofocus
        autosize
        maxRows={10}
        spellCheck={false}
        value={payload}
        error={isValid ? undefined : 'This must be JSON.'}
        onChange={(event) => setPayload(event.currentTarget.value)}
      />
      <div aria-live="polite">
        {data !== undefined && <TestResult test={data} />}
        {error !== null && <p className="form-failure">{describeError(error)}</p>}
      </div>
    </DialogForm>
  );
};
