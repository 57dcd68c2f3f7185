/**
 * Imports a module of the built service, such as `http/openapi.js`. The caller states the type of the module.
 *
 * @type {(file: string) => Promise<unknown>}
 */
export const importFromService = (file) =>
  import(new URL(`../../apps/api/dist/${file}`, import.meta.url).href);
