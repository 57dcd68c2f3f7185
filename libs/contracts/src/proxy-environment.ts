type Environment = Readonly<Record<string, string | undefined>>;

/** The global agent of `node:http` or `node:https`. A library may have replaced it with one that has no options. */
type GlobalAgent = object & { readonly options?: { readonly proxyEnv?: Environment | undefined } };

/**
 * Returns the `proxyEnv` for an agent of `node:http`, so that the agent follows `NODE_USE_ENV_PROXY` as `fetch` does.
 * Only `fetch` uses `HTTP_PROXY` for HTTPS too, lets an entry of `NO_PROXY` cover its subdomains, and accepts spaces
 * and the brackets of IPv6 in that list.
 */
export const proxyEnvironmentOf = ({ options }: GlobalAgent, ofProcess: Environment): Environment => {
  // A global agent that the program has replaced lacks the settings, but `fetch` still follows them.
  const given = options?.proxyEnv ?? (ofProcess['NODE_USE_ENV_PROXY'] === '1' ? ofProcess : {});
  const read = (name: string): string => given[name] || given[name.toUpperCase()] || '';
  const hosts =
    read('no_proxy')
      .replaceAll(/[[\]]/g, '')
      .match(/[^\s,]+/g) ?? [];
  return {
    http_proxy: read('http_proxy'),
    https_proxy: read('https_proxy') || read('http_proxy'),
    no_proxy: hosts.flatMap((host) => [host, `.${host}`]).join(','),
  };
};
