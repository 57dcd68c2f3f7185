import { type ShownPause, useResumeKey } from '../../api/overrides.js';
import { showFailure, showSuccess } from '../changes/toasts.js';

/** Resumes a key in some queues, and says in which of them that succeeded. */
export const useKeyResumption = (limitKey: string, shown: readonly ShownPause[]) => {
  const { run, isPending } = useResumeKey();
  const resume = () =>
    run(
      { limitKey, shown },
      {
        notify: ({ accepted, refused }) => {
          if (accepted.length > 0)
            showSuccess(`Resumed key ${limitKey} in ${accepted.map(({ queue }) => queue).join(', ')}`);
          for (const { queue, error } of refused)
            showFailure(`Key ${limitKey} was not resumed in ${queue}`, error);
        },
      },
    );
  return { resume, isPending };
};
