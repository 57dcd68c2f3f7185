/** Builds and runs the image without a container engine. All that buildah stores is in the folder of the run. */
import path from 'node:path';
import { outputOf, startInBackground, type Command } from './commands.ts';
import { installStandIn, standInName } from './stand-in.ts';
import type { Engine, ImageConfig } from './engine.ts';

const base = 'localhost/spool-base';
const image = 'localhost/spool';

async function makeBase(buildah: (...options: string[]) => Promise<string>, signal: AbortSignal) {
  const container = await buildah('from', 'scratch');
  await buildah('copy', container, await installStandIn(signal), '/');
  const variables = [
    'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    // This Node would look for the file under the path that it has outside the container.
    'OPENSSL_CONF=/opt/node/ssl/openssl.cnf',
    // The build reaches the packages in the same way as this machine does.
    `npm_config_registry=${await outputOf(['npm', 'config', 'get', 'registry'], signal)}`,
  ];
  const authorities = process.env['NODE_EXTRA_CA_CERTS'];
  if (authorities) {
    await buildah('copy', '--chmod=644', container, authorities, '/etc/authorities.pem');
    variables.push('NODE_EXTRA_CA_CERTS=/etc/authorities.pem');
  }
  await buildah('config', ...variables.map((variable) => `--env=${variable}`), container);
  await buildah('commit', '--rm', '--format=docker', container, base);
}

export const buildWithBuildah: Engine = async ({ checkout, directory, signal }) => {
  if (process.getuid?.() !== 0) throw new Error('With buildah, this test must run as root.');
  const program: Command = [
    'buildah',
    '--storage-driver=vfs',
    `--root=${path.join(directory, 'storage')}`,
    `--runroot=${path.join(directory, 'run')}`,
  ];
  const buildah = (...options: string[]) => outputOf([...program, ...options], signal);
  await makeBase(buildah, signal);
  const build = ['build', '--isolation=chroot', '--pull-never', '--format=docker', `--tag=${image}`];
  await buildah(...build, `--build-arg=BASE_IMAGE=${base}`, `--file=${checkout}/docker/Dockerfile`, checkout);
  const inspected = JSON.parse(await buildah('inspect', '--type=image', image)) as {
    Docker: { config: ImageConfig };
  };
  const { config } = inspected.Docker;
  return {
    description: `buildah in a chroot, on ${standInName}`,
    config,
    async start({ user, variables }) {
      const container = await buildah('from', '--pull-never', image);
      const options = [
        ...variables.map((variable) => `--env=${variable}`),
        ...(user === undefined ? [] : [`--user=${user}`]),
      ];
      const run = ['run', '--isolation=chroot', '--cap-drop=ALL', ...options, container, '--'];
      // A chroot has the process ids of this machine.
      const main = startInBackground([
        ...program,
        ...run,
        'sh',
        '-c',
        'echo "process $$"; exec "$@"',
        'sh',
        ...config.Cmd,
      ]);
      const end = (name: NodeJS.Signals) => {
        const pid = /^process (\d+)$/m.exec(main.output())?.[1];
        if (pid !== undefined && !main.hasEnded()) process.kill(Number(pid), name);
        return main.exitCode;
      };
      return {
        ...main,
        exec: (command) => buildah(...run, ...command),
        terminate: () => end('SIGTERM'),
        remove: () => end('SIGKILL'),
      };
    },
  };
};
