import { crc32 } from 'node:zlib';
import { everyTypeDigest } from '@spool/thread-engine';
import type { WantedTypes } from '../../store/claim/ready-index.js';

/** The types that a caller of dequeue takes. */
export class TypeFilter implements WantedTypes {
  readonly key: string;
  readonly list: readonly (string | null)[];
  private readonly types: ReadonlySet<string | null>;

  constructor(types: readonly (string | null)[]) {
    this.types = new Set(types);
    this.list = [...this.types];
    const texts = this.list.map((type) => JSON.stringify(type));
    this.key = texts.sort((left, right) => (left < right ? -1 : 1)).join();
  }

  has(type: string | null): boolean {
    return this.types.has(type);
  }
}

/** A short id of the types that callers take, which is stored with their notes and turns (L9). */
export const digestOf = (types: TypeFilter | undefined): number =>
  types === undefined ? everyTypeDigest : crc32(types.key);
