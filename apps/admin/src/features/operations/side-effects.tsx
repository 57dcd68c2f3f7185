import { describeSideEffects } from '@spool/contracts';
import { useFreshPreview, type NewOperation } from '../../api/operations.js';
import { PartResult } from '../reads/query-result.js';
import { PendingNotice } from './pending-operations.js';
import '../../ui/page/notice.css';

/** Warns of what a change does to expiries and joins. */
export const SideEffectsWarning = ({ sentences }: { readonly sentences: readonly string[] }) =>
  sentences.length > 0 && (
    <section className="hold-notice" aria-label="Side effects">
      <div>
        {sentences.map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
      </div>
    </section>
  );

/** The warning for an operation that has not been previewed yet. */
export const SideEffectsNotice = ({ operation }: { readonly operation: NewOperation }) => (
  <PartResult query={useFreshPreview(operation)} name="Side effects">
    {(preview) => <SideEffectsWarning sentences={describeSideEffects(preview)} />}
  </PartResult>
);

/** The warnings for dead tasks that are deleted by their ids, which no other operation prevents. */
export const DeadDeletionNotice = ({ ids }: { readonly ids: readonly string[] }) => (
  <PartResult query={useFreshPreview({ action: 'delete', filter: { ids: [...ids] } })} name="Side effects">
    {(preview) => (
      <>
        <SideEffectsWarning sentences={describeSideEffects(preview)} />
        <PendingNotice lead="This deletes tasks that wait for their turn in" operations={preview.pendingIn} />
      </>
    )}
  </PartResult>
);
