import { alertRoutes } from './alert.js';
import { apiKeyRoutes } from './api-key.js';
import { auditRoutes } from './audit.js';
import { configurationCheckRoutes } from './configuration-check.js';
import { deadTaskRoutes } from './dead-task.js';
import { declarationRoutes } from './declaration.js';
import { forecastRoutes } from './forecast.js';
import { joinRoutes } from './join.js';
import { leaseRoutes } from './lease.js';
import { healthProblemRoutes, monitoringRoutes } from './monitoring.js';
import { operationRoutes } from './operation-routes.js';
import { operatorRoutes } from './operator.js';
import { limitKeyRoutes } from './limit-key.js';
import { overrideRoutes } from './override.js';
import { pushRoutes } from './push.js';
import { queueRoutes } from './queue.js';
import { recentErrorRoutes } from './recent-errors.js';
import { scheduleRoutes } from './schedule.js';
import { savedViewRoutes, searchRoutes } from './search.js';
import { sessionRoutes } from './session.js';
import { taskLogRoutes } from './task-log.js';
import { taskRoutes } from './task-routes.js';
import { threadStripRoutes } from './thread-strip.js';
import { threadHoldRoutes, threadRoutes } from './thread.js';

/** Every call of the API: the service serves it, the OpenAPI document describes it, the client calls it. */
export const routes = {
  ...queueRoutes,
  ...limitKeyRoutes,
  ...overrideRoutes,
  ...pushRoutes,
  ...taskRoutes,
  ...leaseRoutes,
  ...taskLogRoutes,
  ...joinRoutes,
  ...threadRoutes,
  ...threadHoldRoutes,
  ...threadStripRoutes,
  ...forecastRoutes,
  ...deadTaskRoutes,
  ...operationRoutes,
  ...scheduleRoutes,
  ...configurationCheckRoutes,
  ...declarationRoutes,
  ...searchRoutes,
  ...savedViewRoutes,
  ...sessionRoutes,
  ...apiKeyRoutes,
  ...operatorRoutes,
  ...auditRoutes,
  ...healthProblemRoutes,
  ...recentErrorRoutes,
  ...alertRoutes,
  ...monitoringRoutes,
};
