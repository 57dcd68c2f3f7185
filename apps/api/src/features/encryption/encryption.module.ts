import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { ConvertSecrets } from './convert-secrets.job.js';

export const encryptionJobs = [ConvertSecrets];

/** Re-encrypts the stored secrets when an encryption key is added or replaced. */
@Module({
  imports: [CoreModule],
  providers: encryptionJobs,
  exports: encryptionJobs,
})
export class EncryptionModule {}
