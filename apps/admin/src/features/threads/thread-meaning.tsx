import { observable, useObservable } from '../../ui/observable.js';

/** Whether the first steps are under way. The Overview knows it, so that Threads needs no call to find out. */
export const isInFirstSteps = observable(false);

/** Says what a thread is, until the first steps are done. */
export const ThreadMeaning = () =>
  useObservable(isInFirstSteps) && (
    <p className="page-text thread-meaning">
      Each row is a thread: the tasks that share a thread id. They run one at a time, from left to right, so a
      stuck task stops those behind it. Different threads run side by side.
    </p>
  );
