import type { ReactNode } from 'react';
import { Name } from '../../ui/text/name.js';
import type { NamedTask } from './task-name.js';

/** What a task does in one line, and its id and thread in a quieter one. The task's facts have both names whole. */
export const TaskHeading = ({ task, id }: { readonly task: NamedTask; readonly id: ReactNode }) => (
  <>
    <span className="phrase heading-line">
      <Name text={task.type ?? task.queue} isPlain isType={task.type !== null} />
    </span>
    <span className="phrase subtitle">
      <span>Task {id}</span>
      {task.threadId !== null && <span> · </span>}
      {task.threadId !== null && <Name text={task.threadId} isPlain />}
    </span>
  </>
);
