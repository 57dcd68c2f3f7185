import { Injectable } from '@nestjs/common';
import type { ReadyTypes } from '../../store/claim/ready-notices.js';

type Listener<Arguments extends unknown[]> = (...given: Arguments) => void;

/** Notifies listeners on this replica right after a commit. Other replicas find the change by polling. */
@Injectable()
export class Notifier {
  private readonly readyListeners = new Set<Listener<[queueId: number, ready: ReadyTypes]>>();
  private readonly slotListeners = new Set<Listener<[queueId: number]>>();
  private readonly operationListeners = new Set<Listener<[]>>();
  private readonly pushListeners = new Set<Listener<[]>>();

  /** Calls `listener` with each queue in which tasks became eligible, now or at a later time. */
  onReady(listener: Listener<[queueId: number, ready: ReadyTypes]>): void {
    this.readyListeners.add(listener);
  }

  notifyReady(queueId: number, ready: ReadyTypes): void {
    for (const listener of this.readyListeners) listener(queueId, ready);
  }

  /** Calls `listener` with each limited queue in which a lease has ended (L6). */
  onSlotFreed(listener: Listener<[queueId: number]>): void {
    this.slotListeners.add(listener);
  }

  notifySlotFreed(queueId: number): void {
    for (const listener of this.slotListeners) listener(queueId);
  }

  /** Calls `listener` when a bulk operation has work to do. */
  onOperation(listener: Listener<[]>): void {
    this.operationListeners.add(listener);
  }

  notifyOperation(): void {
    for (const listener of this.operationListeners) listener();
  }

  /** Calls `listener` when this replica changes a push queue, or discovers that one exists. */
  onPush(listener: Listener<[]>): void {
    this.pushListeners.add(listener);
  }

  notifyPush(): void {
    for (const listener of this.pushListeners) listener();
  }
}
