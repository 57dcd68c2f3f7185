import { describeSideEffects } from '@spool/contracts';
import { useFreshPreview, type NewOperation } from '../api/operations.js';
import { PartResult } from './query-result.js';
import './death-hold.css';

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
