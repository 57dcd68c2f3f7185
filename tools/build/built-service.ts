/** Imports a module of the built service, such as `http/openapi.js`. The caller states the type of the module. */
export const importFromService = (file: string): Promise<unknown> =>
  import(new URL(`../../apps/api/dist/${file}`, import.meta.url).href);
