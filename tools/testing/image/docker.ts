/** Builds the image on its default base, and runs it with the restrictions of the Compose files. */
import { randomUUID } from 'node:crypto';
import { outputOf, startInBackground } from './commands.ts';
import type { Engine, ImageConfig } from './engine.ts';

const restrictions = ['--read-only', '--cap-drop=ALL', '--security-opt=no-new-privileges'];

export const buildWithDocker: Engine = async ({ checkout, signal }) => {
  const docker = (...options: string[]) => outputOf(['docker', ...options], signal);
  const image = `spool-test:${randomUUID()}`;
  await docker('build', `--tag=${image}`, `--file=${checkout}/docker/Dockerfile`, checkout);
  const config = JSON.parse(
    await docker('image', 'inspect', '--format={{json .Config}}', image),
  ) as ImageConfig;
  return {
    description: 'Docker, on the default base image',
    config,
    async start({ user, variables }) {
      const options = [
        ...variables.map((variable) => `--env=${variable}`),
        ...(user === undefined ? [] : [`--user=${user}`]),
      ];
      const container = await docker('create', '--network=host', ...restrictions, ...options, image);
      return {
        ...startInBackground(['docker', 'start', '--attach', container]),
        exec: (command) => docker('exec', container, ...command),
        terminate: () => docker('kill', '--signal=TERM', container),
        remove: () => outputOf(['docker', 'rm', '--force', '--volumes', container]),
      };
    },
    remove: () => outputOf(['docker', 'image', 'rm', image]),
  };
};
