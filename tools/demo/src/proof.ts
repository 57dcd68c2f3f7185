import type { Delivery } from './receiver.js';

/** A statement about a run, and whether it holds. */
export interface Finding {
  readonly statement: string;
  readonly holds: boolean;
  readonly detail: string;
}

/** The expected result of a run. */
export interface Expected {
  readonly orders: number;
  /** The orders that the receiver refused until it was repaired. */
  readonly refusedOrders: ReadonlySet<number>;
  /** The number of dead tasks that were listed before they were restarted. */
  readonly deadListed: number;
}

const byCustomer = (deliveries: readonly Delivery[]): Map<string, Delivery[]> => {
  const customers = new Map<string, Delivery[]>();
  for (const delivery of deliveries.toSorted((left, right) => left.startedMs - right.startedMs)) {
    const known = customers.get(delivery.customer);
    if (known === undefined) customers.set(delivery.customer, [delivery]);
    else known.push(delivery);
  }
  return customers;
};

/** Counts deliveries to a customer that began before an earlier one had ended. */
export const countOverlaps = (deliveries: readonly Delivery[]): number => {
  let overlaps = 0;
  for (const known of byCustomer(deliveries).values()) {
    let busyUntilMs = Number.NEGATIVE_INFINITY;
    for (const { startedMs, endedMs } of known) {
      if (startedMs < busyUntilMs) overlaps += 1;
      busyUntilMs = Math.max(busyUntilMs, endedMs);
    }
  }
  return overlaps;
};

/** Counts first attempts that came after an attempt of a later order of the customer; retries may come later (R5). */
export const countOutOfOrder = (deliveries: readonly Delivery[]): number => {
  let outOfOrder = 0;
  for (const known of byCustomer(deliveries).values()) {
    const attempted = new Set<number>();
    let latest = -1;
    for (const { order } of known) {
      if (attempted.has(order)) continue;
      attempted.add(order);
      if (order < latest) outOfOrder += 1;
      latest = Math.max(latest, order);
    }
  }
  return outOfOrder;
};

const countAccepted = (deliveries: readonly Delivery[]): Map<number, number> => {
  const times = new Map<number, number>();
  for (const { order, accepted } of deliveries) if (accepted) times.set(order, (times.get(order) ?? 0) + 1);
  return times;
};

/** Checks that so many orders were delivered once each, in single file for each customer. */
export const checkOrders = (deliveries: readonly Delivery[], orders: number): Finding[] => {
  const accepted = countAccepted(deliveries);
  const missing = orders - accepted.size;
  const twice = [...accepted.values()].filter((times) => times > 1).length;
  const overlaps = countOverlaps(deliveries);
  const outOfOrder = countOutOfOrder(deliveries);
  return [
    {
      statement: 'no two deliveries to one customer overlapped',
      holds: overlaps === 0,
      detail: `${overlaps} overlaps in ${deliveries.length} deliveries to ${byCustomer(deliveries).size} customers`,
    },
    {
      statement: 'each customer’s orders were first tried in order',
      holds: outOfOrder === 0,
      detail: `${outOfOrder} out of order`,
    },
    {
      statement: 'every order was delivered',
      holds: missing === 0,
      detail: `${missing} of ${orders} missing`,
    },
    { statement: 'none was accepted twice', holds: twice === 0, detail: `${twice} accepted twice` },
  ];
};

/** Compares the records of the receiver with the expected result. */
export const checkDeliveries = (deliveries: readonly Delivery[], expected: Expected): Finding[] => {
  const { orders, refusedOrders, deadListed } = expected;
  const accepted = countAccepted(deliveries);
  return [
    ...checkOrders(deliveries, orders),
    {
      statement: 'the refused orders died, were listed, restarted and delivered',
      holds: deadListed === refusedOrders.size && [...refusedOrders].every((order) => accepted.has(order)),
      detail: `${deadListed} dead of ${refusedOrders.size} refused`,
    },
  ];
};

/** The orders of a queue after an outage: how many there were and died, and the records of its receiver. */
export interface OutageRecord {
  readonly orders: number;
  readonly dead: number;
  readonly deliveries: readonly Delivery[];
}

const describeLosses = ({ orders, dead, deliveries }: OutageRecord): string =>
  `${dead} of ${orders} dead, ${deliveries.filter(({ accepted }) => !accepted).length} failed calls`;

/** Checks that the queue with a breaker lost nothing, and that the dead of the other are the orders that never came. */
export const checkOutage = (guarded: OutageRecord, plain: OutageRecord): Finding[] => [
  { statement: 'with the breaker no order died', holds: guarded.dead === 0, detail: describeLosses(guarded) },
  ...checkOrders(guarded.deliveries, guarded.orders),
  {
    statement: 'without it orders died',
    holds: plain.dead > 0 && plain.dead === plain.orders - countAccepted(plain.deliveries).size,
    detail: describeLosses(plain),
  },
];
