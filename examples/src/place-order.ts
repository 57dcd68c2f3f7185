/** Stores an order and its task in one transaction of the shop's own database. */
import { mysql2Driver, Outbox } from '@spool/client/outbox';
import type { Pool } from 'mysql2/promise';
import { chargeOptions, jobs, type Order } from './orders.js';

export const placeOrder = async (pool: Pool, order: Order): Promise<void> => {
  const outbox = new Outbox(mysql2Driver(pool));
  const task = await jobs.task({ type: 'order.charge', payload: order, ...chargeOptions(order) });
  const transaction = await pool.getConnection();
  try {
    await transaction.beginTransaction();
    await transaction.query('INSERT INTO orders (id, cents) VALUES (?, ?)', [order.id, order.cents]);
    await outbox.enqueue(transaction, 'orders', task);
    await transaction.commit();
  } catch (error) {
    await transaction.rollback();
    throw error;
  } finally {
    transaction.release();
  }
};
