import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { Controller, Inject } from '@nestjs/common';
import { routes } from '@spool/contracts';
import type { FastifyReply } from 'fastify';
import { AccessControl } from '../auth/access-control.js';
import { type Config, CONFIG } from '../config/config.js';
import { RawJson } from './json.js';
import { openApiDocument } from './openapi-document.js';
import { type Call, Serves } from './serves.js';

/** Serves the description of the API. */
@Controller()
export class OpenApiController {
  private document: RawJson | undefined;

  constructor(
    private readonly access: AccessControl,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  @Serves(routes.openapi)
  async read({ request }: Call<typeof routes.openapi>): Promise<RawJson> {
    if (!this.config.isOpenApiPublic) request.caller = await this.access.authenticate(request);
    this.document ??= new RawJson(JSON.stringify(openApiDocument()));
    return this.document;
  }
}

const ownFolder = fileURLToPath(new URL('./docs-page', import.meta.url));
const swaggerFolder = path.dirname(createRequire(import.meta.url).resolve('swagger-ui-dist/package.json'));

const docsFiles: ReadonlyMap<string, readonly [folder: string, name: string]> = new Map([
  ['/docs', [ownFolder, 'index.html']],
  ['/docs/', [ownFolder, 'index.html']],
  ['/docs/start.js', [ownFolder, 'start.js']],
  ['/docs/swagger-ui.css', [swaggerFolder, 'swagger-ui.css']],
  ['/docs/swagger-ui-bundle.js', [swaggerFolder, 'swagger-ui-bundle.js']],
]);

/**
 * Sends a page that shows the API's description; false for any other path. The pages are public, also where the
 * description itself is not.
 */
export const sendDocsPage = async (urlPath: string, reply: FastifyReply): Promise<boolean> => {
  const file = docsFiles.get(urlPath);
  if (file === undefined) return false;
  const [folder, name] = file;
  await reply.header('cache-control', 'no-cache').sendFile(name, folder, { cacheControl: false });
  return true;
};
