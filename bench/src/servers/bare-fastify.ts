/** A program that parses an enqueue and stores nothing, on the Fastify that Spool uses. Its argument is the port. */
import { fastify } from 'fastify';

const server = fastify();
server.post('/v1/queues/:queue/tasks', (request, reply) => {
  void reply.status(201).send({ id: request.id, task: request.body });
});
await server.listen({ host: '127.0.0.1', port: Number(process.argv[2]) });
