import { ActivityList, AuditLink } from '../../features/activity/activity-section.js';
import { Page, PageActions } from '../../ui/page/page.js';
import './activity-page.css';

const initialCount = 25;

/** The latest changes of the queues that the operator covers. Unlike the audit log, it is open to every role. */
export const ActivityPage = () => (
  <Page
    title="Activity"
    aside={
      <PageActions>
        <AuditLink />
      </PageActions>
    }
  >
    <section className="page-section" aria-label="Activity">
      <p className="faint activity-purpose">
        The latest changes that people and programs have made to your queues.
      </p>
      <ActivityList initialCount={initialCount} />
    </section>
  </Page>
);
