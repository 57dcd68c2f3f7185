import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { ActivityService } from './activity.service.js';
import { AuditService } from './audit.service.js';

@Controller()
export class AuditController {
  constructor(
    private readonly auditLog: AuditService,
    private readonly activity: ActivityService,
  ) {}

  @Serves(routes.listAudit)
  list({ query, caller, reads }: Call<typeof routes.listAudit>) {
    return this.auditLog.list(query, caller, reads);
  }

  @Serves(routes.listActivity)
  listActivity({ query, caller, reads }: Call<typeof routes.listActivity>) {
    return this.activity.list(query, caller, reads);
  }
}
