/** A NestJS service that enqueues and processes the same jobs. */
import {
  BadRequestException,
  Body,
  Controller,
  Get,
  Module,
  Post,
  ServiceUnavailableException,
  type DynamicModule,
  type INestApplication,
} from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import type { QueueOf, ResultOf, TaskOf } from '@spool/client';
import {
  InjectQueue,
  OnTask,
  Processor,
  SpoolHealthIndicator,
  SpoolModule,
  type SpoolHealth,
  type SpoolModuleOptions,
} from '@spool/nestjs';
import { chargeOptions, jobs, order } from './orders.js';

/** A probe reads only the status of the response. */
const upOrThrow = (health: SpoolHealth): SpoolHealth => {
  if (health['spool']?.status !== 'up') throw new ServiceUnavailableException(health);
  return health;
};

@Controller()
class ShopController {
  constructor(
    @InjectQueue('orders') private readonly orders: QueueOf<typeof jobs>,
    private readonly spool: SpoolHealthIndicator,
  ) {}

  @Post('orders')
  place(@Body() body: unknown) {
    const { data, error } = order.safeParse(body);
    if (error !== undefined) throw new BadRequestException(error.issues);
    return this.orders.enqueueAndWait('order.charge', data, chargeOptions(data), { timeoutMs: 60_000 });
  }

  /** This shop cannot take an order without Spool. A service with an outbox should stay ready during an outage. */
  @Get('health')
  async health() {
    return upOrThrow(await this.spool.isHealthy());
  }

  @Get('alive')
  alive() {
    return upOrThrow(this.spool.isAlive());
  }
}

@Processor('orders', { jobs, concurrency: 20 })
class OrderProcessor {
  @OnTask('order.charge')
  charge({ payload }: TaskOf<typeof jobs, 'order.charge'>): ResultOf<typeof jobs, 'order.charge'> {
    return { receipt: `receipt-${payload.id}` };
  }
}

@Module({
  imports: [SpoolModule.registerQueue({ name: 'orders', jobs })],
  controllers: [ShopController],
  providers: [OrderProcessor],
})
class ShopModule {}

export const createNestShop = (options: SpoolModuleOptions): Promise<INestApplication> => {
  const root: DynamicModule = { module: ShopModule, imports: [SpoolModule.forRoot(options)] };
  return NestFactory.create(root, new FastifyAdapter(), { logger: ['warn', 'error'] });
};
