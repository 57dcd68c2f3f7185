import { Link } from '@tanstack/react-router';
import { useMissingPermission } from '../../api/session.js';
import './activity-views.css';

/** Switches between the two views of Activity. Only an administrator may read the audit log. */
export const ActivityViews = () =>
  useMissingPermission('admin') === null && (
    <div className="activity-views">
      <Link to="/activity">Latest changes</Link>
      <Link to="/audit">Audit log</Link>
    </div>
  );
