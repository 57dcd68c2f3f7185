import type { TaskSummary } from '@spool/contracts';
import { Section, useIsInPanel } from '../../ui/page/page.js';
import { LiveStrip } from './live-strip.js';

/** The place of a task in its thread. A side panel is too narrow for it. */
export const TaskPlace = ({ task: { id, threadId, queue } }: { readonly task: TaskSummary }) =>
  !useIsInPanel() &&
  threadId !== null && (
    <Section title="Place in its thread">
      <LiveStrip thread={{ threadId, queue }} selectedId={id} />
    </Section>
  );
