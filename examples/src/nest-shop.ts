/** A NestJS service that enqueues and processes the same jobs. */
import {
  BadRequestException,
  Body,
  Controller,
  Get,
  Module,
  Post,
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
  type SpoolModuleOptions,
} from '@spool/nestjs';
import { chargeOptions, jobs, order } from './orders.js';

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

  @Get('health')
  health() {
    return this.spool.isHealthy();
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
