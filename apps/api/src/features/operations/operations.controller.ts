import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { OperationPreviewService } from './operation-preview.service.js';
import { OperationsService } from './operations.service.js';

@Controller()
export class OperationsController {
  constructor(
    private readonly operations: OperationsService,
    private readonly previews: OperationPreviewService,
  ) {}

  @Serves(routes.createOperation)
  async create(call: Call<typeof routes.createOperation>) {
    const { body, query, caller, audit, reads } = call;
    if (body.dryRun) return this.previews.preview(body, query, caller, reads);
    const operation = await this.operations.create(body, audit, reads);
    call.setStatus(202);
    return operation;
  }

  @Serves(routes.purgeQueue)
  purge({ params, body, audit, reads }: Call<typeof routes.purgeQueue>) {
    return this.operations.create({ action: 'purge', filter: params, dryRun: false, ...body }, audit, reads);
  }

  @Serves(routes.listOperations)
  list({ query, caller, reads }: Call<typeof routes.listOperations>) {
    return this.operations.list(query, caller, reads);
  }

  @Serves(routes.getOperation)
  get({ params, caller }: Call<typeof routes.getOperation>) {
    return this.operations.get(params.id, caller);
  }

  @Serves(routes.listOperationTasks)
  listTasks({ params, query, caller, headers, reads }: Call<typeof routes.listOperationTasks>) {
    // The errors cost further reads, so a caller asks for them with `Prefer` (RFC 7240).
    const wantsErrors = /\breturn=representation\b/i.test(String(headers['prefer'] ?? ''));
    return this.operations.listTasks(params.id, query, { caller, wantsErrors }, reads);
  }

  @Serves(routes.pauseOperation)
  pause({ params, audit }: Call<typeof routes.pauseOperation>) {
    return this.operations.command({ id: params.id, command: 'pause' }, audit);
  }

  @Serves(routes.resumeOperation)
  resume({ params, body, audit }: Call<typeof routes.resumeOperation>) {
    return this.operations.command({ id: params.id, command: 'resume', ...body }, audit);
  }

  @Serves(routes.resumeOperationGroup)
  resumeGroup({ params, body, audit }: Call<typeof routes.resumeOperationGroup>) {
    const group = { group: params.group, ...body };
    return this.operations.command({ id: params.id, command: 'resume', group }, audit);
  }

  @Serves(routes.cancelOperation)
  cancel({ params, audit }: Call<typeof routes.cancelOperation>) {
    return this.operations.command({ id: params.id, command: 'cancel' }, audit);
  }

  @Serves(routes.undoOperation)
  undo({ params, audit }: Call<typeof routes.undoOperation>) {
    return this.operations.command({ id: params.id, command: 'undo' }, audit);
  }
}
