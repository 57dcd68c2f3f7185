import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { ActivityService } from './activity.service.js';
import { ApiKeysController } from './api-keys.controller.js';
import { ApiKeysService } from './api-keys.service.js';
import { AuditController } from './audit.controller.js';
import { AuditService } from './audit.service.js';
import { FirstCredentialsFile } from './first-credentials.js';
import { ForgetFirstPassword } from './forget-first-password.job.js';
import { IdentityProvider } from './identity-provider.js';
import { IndexAuditLog } from './index-audit-log.job.js';
import { OperatorsController } from './operators.controller.js';
import { OperatorsService } from './operators.service.js';
import { ProviderSignInService } from './provider-sign-in.service.js';
import { ProviderSignInController, SessionsController } from './sessions.controller.js';
import { SessionsService } from './sessions.service.js';
import { SignInThrottle } from './sign-in-throttle.js';

export const accessJobs = [ForgetFirstPassword, IndexAuditLog];

/** Controls who may call Spool: API keys, operators, their sessions and single sign-on. Also serves the audit log. */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [
    ApiKeysController,
    AuditController,
    OperatorsController,
    ProviderSignInController,
    SessionsController,
  ],
  providers: [
    ActivityService,
    ApiKeysService,
    AuditService,
    FirstCredentialsFile,
    IdentityProvider,
    OperatorsService,
    ProviderSignInService,
    SessionsService,
    SignInThrottle,
    ...accessJobs,
  ],
  exports: accessJobs,
})
export class AccessModule {}
