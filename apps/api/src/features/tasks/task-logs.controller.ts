import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { TaskLogsService } from './task-logs.service.js';

@Controller()
export class TaskLogsController {
  constructor(private readonly logs: TaskLogsService) {}

  @Serves(routes.appendTaskLog)
  append({ params, body, audit }: Call<typeof routes.appendTaskLog>) {
    return this.logs.append(params.id, body, audit);
  }

  @Serves(routes.getTaskLog)
  get({ params, caller }: Call<typeof routes.getTaskLog>) {
    return this.logs.get(params.id, caller);
  }
}
