/** A loopback port that is free now. Another process may take it before its use. */
export function findFreePort(): Promise<number>;
