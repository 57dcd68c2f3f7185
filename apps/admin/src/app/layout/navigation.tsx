import { formatCount } from '@spool/contracts';
import {
  IconActivity,
  IconArrowsJoin,
  IconBell,
  IconCalendarClock,
  IconHistory,
  IconLayoutDashboard,
  IconLineDashed,
  IconListDetails,
  IconOctagon,
  IconRotateClockwise,
  IconServer2,
  IconSettings,
  IconStack2,
  IconUsers,
} from '@tabler/icons-react';
import { Link, useLocation, useNavigate } from '@tanstack/react-router';
import { useDeadCount } from '../../api/queue-names.js';
import { useMayOpen } from '../../features/addresses/page-access.js';
import { useKeyCommands } from '../../ui/keys.js';

const groups = [
  { title: null, items: [{ to: '/', label: 'Overview', key: 'o', icon: IconLayoutDashboard }] },
  {
    title: 'Work',
    items: [
      { to: '/queues', label: 'Queues', key: 'q', icon: IconStack2 },
      { to: '/tasks', label: 'Tasks', key: 't', icon: IconListDetails },
      { to: '/threads', label: 'Threads', key: 'h', icon: IconLineDashed },
      { to: '/limit-keys', label: 'Limit keys', key: 'm', icon: IconUsers },
      { to: '/joins', label: 'Joins', key: 'n', icon: IconArrowsJoin },
      { to: '/schedules', label: 'Schedules', key: 'c', icon: IconCalendarClock },
      { to: '/workers', label: 'Workers', key: 'w', icon: IconServer2 },
    ],
  },
  {
    title: 'Repair',
    items: [
      { to: '/dlq', label: 'Dead tasks', key: 'd', icon: IconOctagon },
      { to: '/operations', label: 'Operations', key: 'p', icon: IconRotateClockwise },
    ],
  },
  {
    title: 'Manage',
    items: [
      { to: '/alerts', label: 'Alerts', key: 'l', icon: IconBell },
      { to: '/activity', label: 'Activity', key: 'y', icon: IconActivity },
      { to: '/settings', label: 'Settings', key: 's', icon: IconSettings },
    ],
  },
] as const;

/** The audit log is a view of Activity, and has no entry of its own. */
const auditLog = { to: '/audit', label: 'Audit log', key: 'a', icon: IconHistory } as const;

/** The pages that the palette offers to the operator. The keys `g` and `key` open a page. */
export const useNavigationItems = () => {
  const mayOpen = useMayOpen();
  return [...groups.flatMap(({ items }) => [...items]), auditLog].filter(({ to }) => mayOpen(to));
};

const DeadCount = () => {
  const count = useDeadCount();
  if (count === 0) return null;
  return (
    <span className="nav-count">
      {count === undefined ? '…' : formatCount(count)}
      <span className="screen-reader-only"> dead</span>
    </span>
  );
};

/** The main navigation. */
export const Navigation = ({ onNavigate }: { readonly onNavigate: () => void }) => {
  const isInAuditLog = useLocation({ select: ({ pathname }) => pathname === auditLog.to });
  const mayOpen = useMayOpen();
  return (
    <nav aria-label="Main" className="app-nav" id="main-navigation">
      {groups.map(({ title, items }) => (
        <div key={title} className="nav-group">
          {title !== null && (
            <span className="nav-title" aria-hidden>
              {title}
            </span>
          )}
          <ul aria-label={title ?? undefined}>
            {[...items]
              .filter(({ to }) => mayOpen(to))
              .map(({ to, label, icon: Icon }) => (
                <li key={to}>
                  <Link
                    to={to}
                    activeOptions={{ exact: to === '/' }}
                    aria-current={to === '/activity' && isInAuditLog ? 'page' : undefined}
                    title={label}
                    onClick={onNavigate}
                  >
                    <Icon size={16} stroke={1.5} aria-hidden />
                    <span className="nav-label">{label}</span>
                    {to === '/dlq' && <DeadCount />}
                  </Link>
                </li>
              ))}
          </ul>
        </div>
      ))}
    </nav>
  );
};

const focusFilter = (): void => {
  document.querySelector<HTMLElement>('[data-filter-bar], .filters [type=search]')?.focus();
};

/** The keys of every page: `g` and a letter open a page, `/` focuses the filter. */
export const useNavigationKeys = (): void => {
  const navigate = useNavigate();
  useKeyCommands('Everywhere', [
    { keys: '/', description: 'Filter the list', run: focusFilter },
    ...useNavigationItems().map(({ to, label, key }) => ({
      keys: `g ${key}`,
      description: `Go to ${label}`,
      run: () => void navigate({ to }),
    })),
  ]);
};
