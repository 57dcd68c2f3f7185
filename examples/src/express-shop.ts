/** An Express service that enqueues typed jobs and waits for their results. */
/* oxlint-disable oxc/no-async-endpoint-handlers -- Express 5 handles their rejections. */
import { JobFailedError, type SpoolClient } from '@spool/client';
import express, { type Express } from 'express';
import { chargeOptions, jobs, order } from './orders.js';

export const createExpressShop = (client: SpoolClient): Express => {
  const orders = jobs.queue(client, 'orders');
  const app = express().use(express.json());

  app.post('/orders', async (request, response) => {
    const { data, error } = order.safeParse(request.body);
    if (error !== undefined) return response.status(400).json(error.issues);
    const { tasks } = await orders.enqueueBatch([
      { type: 'order.charge', payload: data, ...chargeOptions(data) },
      { type: 'order.remind', payload: { id: data.id }, delayMs: 86_400_000, dedupKey: `remind-${data.id}` },
    ]);
    return response.status(202).location(`/charges/${tasks[0]?.id}`).end();
  });

  app.get('/charges/:id', async (request, response) => {
    try {
      return response.json(await orders.waitFor('order.charge', request.params.id, { timeoutMs: 60_000 }));
    } catch (error) {
      if (!(error instanceof JobFailedError)) throw error;
      return response.status(402).json(error.task.error);
    }
  });

  return app;
};
