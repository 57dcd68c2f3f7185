import { ActivityList } from '../../features/activity/activity-section.js';
import { ActivityViews } from '../../features/activity/activity-views.js';
import { Page } from '../../ui/page/page.js';
import './activity-page.css';

const initialCount = 25;

/** The latest changes of the queues that the operator covers. Unlike the audit log, it is open to every role. */
export const ActivityPage = () => (
  <Page title="Activity" aside={<ActivityViews />}>
    <section className="page-section" aria-label="Activity">
      <p className="faint activity-purpose">
        The latest changes that people and programs have made to your queues.
      </p>
      <ActivityList initialCount={initialCount} />
    </section>
  </Page>
);
