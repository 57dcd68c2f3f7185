import { type Connection, createConnection } from 'mysql2/promise';

/** Connections of another program, with Spool's account and database. Each runs one statement that does not end. */
export class Strangers {
  /** The connections whose statement has ended. */
  readonly interruptedIds: number[] = [];
  private readonly connections: Connection[] = [];

  constructor(private readonly databaseUrl: string) {}

  /** Connects until the server has given out this connection id. */
  async takeIdsUpTo(lastId: number): Promise<void> {
    while ((this.connections.at(-1)?.threadId ?? 0) < lastId) {
      const connection = await createConnection({ uri: this.databaseUrl });
      this.connections.push(connection);
      // An interrupted SLEEP returns without an error, and a killed connection fails.
      const note = (): void => void this.interruptedIds.push(connection.threadId);
      connection.query('SELECT SLEEP(3600)').then(note, note);
    }
  }

  close(): void {
    for (const connection of this.connections) connection.destroy();
  }
}
