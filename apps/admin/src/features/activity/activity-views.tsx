import { Link } from '@tanstack/react-router';
import { useMayOpen } from '../addresses/page-access.js';
import './activity-views.css';

/** Switches between the two views of Activity. Only an administrator of every queue may read the audit log. */
export const ActivityViews = () =>
  useMayOpen()('/audit') && (
    <div className="activity-views">
      <Link to="/activity">Latest changes</Link>
      <Link to="/audit">Audit log</Link>
    </div>
  );
