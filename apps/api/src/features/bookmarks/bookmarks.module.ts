import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { FindSlowReads } from './find-slow-reads.job.js';
import { MoveBookmarks } from './move-bookmarks.job.js';

export const bookmarksJobs = [FindSlowReads, MoveBookmarks];

/** Keeps claims quick while the database holds an old snapshot. `store/bookmarks/bookmarks.ts` explains how. */
@Module({ imports: [CoreModule], providers: bookmarksJobs, exports: bookmarksJobs })
export class BookmarksModule {}
