import type { DataSource, DataSourceOptions } from 'typeorm';
import { openDataSource } from './data-source.js';

/** Tracks the data sources opened during one startup attempt, because Nest does not close them if startup fails. */
export class OpenedDataSources {
  private readonly opening: Promise<DataSource>[] = [];
  private isClosed = false;

  async open(options: DataSourceOptions | undefined): Promise<DataSource> {
    if (this.isClosed || options === undefined) throw new Error('This start has failed.');
    const opening = openDataSource(options);
    this.opening.push(opening);
    return await opening;
  }

  /** Closes all data sources, including those that are still connecting. */
  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.allSettled(
      this.opening.map(async (opening) => {
        const dataSource = await opening;
        if (dataSource.isInitialized) await dataSource.destroy();
      }),
    );
  }
}
