import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { AuditService } from './audit.service.js';

/** The route of the audit log. */
@Controller()
export class AuditController {
  constructor(private readonly auditLog: AuditService) {}

  @Serves(routes.listAudit)
  list({ query, caller }: Call<typeof routes.listAudit>) {
    return this.auditLog.list(query, caller);
  }
}
