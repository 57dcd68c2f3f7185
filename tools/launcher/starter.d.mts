export function startersAmong(ancestors: Iterable<{ pid: number; command: string }>): number[];
export function whenStarterEnds(onEnd: () => void): void;
