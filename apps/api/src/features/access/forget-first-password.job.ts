import { Injectable } from '@nestjs/common';
import type { Job } from '../../scheduler/job-scheduler.js';
import { FirstCredentialsFile } from './first-credentials.js';

/** Removes the initial password from `first-credentials.json` once the password has been changed. */
@Injectable()
export class ForgetFirstPassword implements Job {
  readonly name = 'forget-first-password';
  readonly intervalMs = 5_000;

  constructor(private readonly credentials: FirstCredentialsFile) {}

  run(): Promise<unknown> {
    return this.credentials.removeChangedPassword();
  }
}
