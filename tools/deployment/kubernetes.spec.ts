import { execFileSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { installKubernetes } from '../testing/servers/install-conda.ts';
import { chart, everything, examples, releasedChart, releasedValues } from './chart-values.ts';
import { ControlPlane } from './control-plane.ts';
import { at } from './support.ts';

/** Only makes the kind known. The schema of its `spec` comes with the Prometheus operator. */
const monitorDefinition = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: servicemonitors.monitoring.coreos.com }
spec:
  group: monitoring.coreos.com
  scope: Namespaced
  names: { kind: ServiceMonitor, plural: servicemonitors }
  versions:
    - name: v1
      served: true
      storage: true
      schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
`;

/** The file that defines HTTPRoute, with its schema and rules. The Gateway API publishes it in its Go module. */
const downloadRouteDefinition = (): string => {
  const options = ['mod', 'download', '-json', 'sigs.k8s.io/gateway-api@v1.6.3'];
  const folder = at(JSON.parse(execFileSync('go', options, { cwd: tmpdir(), encoding: 'utf8' })), 'Dir');
  return path.join(String(folder), 'config/crd/standard/gateway.networking.k8s.io_httproutes.yaml');
};

let plane: ControlPlane;
beforeAll(async () => {
  plane = new ControlPlane(await installKubernetes());
  await plane.start();
  await plane.run('kubectl', ['create', '-f', '-'], monitorDefinition);
  await plane.run('kubectl', ['create', '-f', downloadRouteDefinition()]);
  await plane.run('kubectl', ['wait', '--for', 'condition=Established', 'crd', '--all']);
});
afterAll(() => plane.stop());

let namespaces = 0;

const createRestrictedNamespace = async () => {
  const name = `test-${(namespaces += 1)}`;
  const client = (program: 'helm' | 'kubectl') => (line: string, input?: string) =>
    plane.run(program, ['--namespace', name, ...line.split(' ')], input);
  const [helm, kubectl] = [client('helm'), client('kubectl')];
  // `enforce` looks only at pods. `warn` also looks at the templates of deployments and jobs.
  const labels = {
    'pod-security.kubernetes.io/enforce': 'restricted',
    'pod-security.kubernetes.io/warn': 'restricted',
  };
  await kubectl(
    'create -f -',
    JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } }),
  );

  const list = async (query: string) =>
    [at(JSON.parse(await kubectl(`get ${query} -o json`)), 'items')].flat();
  const first = (query: string) => eventually(query, async () => (await list(query))[0] ?? null);
  const pendingPod = (labelled: string) => first(`pods -l ${labelled} --field-selector status.phase=Pending`);

  /** Does what a node would do when the migration ends. */
  const finishMigration = async () => {
    const pod = await pendingPod('app.kubernetes.io/component=migration');
    await kubectl(
      `patch pod ${String(at(pod, 'metadata.name'))} --subresource status -p {"status":{"phase":"Succeeded"}}`,
    );
    return pod;
  };

  /** Installs or upgrades, and returns the pod of the migration. */
  const deploy = async (options: string, values: string) => {
    const [pod] = await Promise.all([
      finishMigration(),
      helm(`upgrade --install my-spool ${options} --values - --timeout 60s`, values),
    ]);
    return pod;
  };

  const validate = async (values: string) =>
    kubectl(
      'apply --server-side --dry-run=server --validate=strict --warnings-as-errors -f -',
      await helm(`template my-spool ${chart} --values -`, values),
    );

  return { helm, list, first, pendingPod, deploy, validate };
};

const replicas = 'app.kubernetes.io/component=replica';

describe('The strict validation of Kubernetes', () => {
  it.each([['the defaults', ''], ['all values at once', everything], ...examples])(
    'accepts %s',
    async (_title, values) => {
      const { validate } = await createRestrictedNamespace();
      expect(await validate(values)).toContain('deployment.apps/');
    },
  );

  it.each([
    ['tolerations: [{ operator: Exists, efect: NoSchedule }]', 'efect'],
    ['securityContext: { allowPrivilegeEscalation: true }', 'would violate PodSecurity'],
    [
      '{ publicUrl: https://a.example, httpRoute: { enabled: true, parentRefs: [{ name: a, port: 443, section: b }] } }',
      'section',
    ],
  ])('refuses %j', async (values, reason) => {
    const { validate } = await createRestrictedNamespace();
    await expect(validate(values)).rejects.toThrow(reason);
  });
});

describe('A restricted namespace', () => {
  it.each([
    ['the defaults', '', 1000],
    ['the values for OpenShift', examples.get('Pod security and OpenShift') ?? '', undefined],
  ])('admits the pods of %s', async (_title, values, user) => {
    const { deploy, pendingPod } = await createRestrictedNamespace();
    for (const pod of [await deploy(chart, values), await pendingPod(replicas)])
      expect(at(pod, 'spec.securityContext.runAsUser')).toBe(user);
  });

  it('accepts a deployment with an unrestricted container, and refuses its pods', async () => {
    const { deploy, first, list } = await createRestrictedNamespace();
    await deploy(chart, 'extraContainers: [{ name: logs, image: logs }]');
    const event = await first('events --field-selector reason=FailedCreate,involvedObject.kind=ReplicaSet');
    expect(at(event, 'message')).toContain('violates PodSecurity "restricted');
    expect(await list(`pods -l ${replicas}`)).toEqual([]);
  });
});

describe('Helm', () => {
  it('installs all values, keeps the account of the replicas in an upgrade, and removes everything', async () => {
    const { deploy, helm, list, pendingPod } = await createRestrictedNamespace();
    expect(at(await deploy(chart, everything), 'spec.serviceAccountName')).toBe('queue-migrate');
    expect(at(await pendingPod(replicas), 'spec.serviceAccountName')).toBe('queue');
    expect(at(await pendingPod('app.kubernetes.io/component=relay-shop'), 'spec.serviceAccountName')).toBe(
      'default',
    );
    const own = '-l app.kubernetes.io/name=spool';
    const uid = at(await list(`serviceaccounts ${own}`), '0.metadata.uid');

    await deploy(`${chart} --set podLabels.round=2`, everything);
    await pendingPod(`${replicas},round=2`);
    expect(await list(`serviceaccounts ${own}`)).toMatchObject([{ metadata: { name: 'queue', uid } }]);

    await helm('uninstall my-spool');
    expect(await list(`sa,deploy,job,svc,ing,netpol,pdb,hpa,servicemonitors,httproutes ${own}`)).toEqual([]);
  });

  it('upgrades the last release with --reuse-values, and restarts the pods only for new values', async () => {
    const { deploy, first, pendingPod } = await createRestrictedNamespace();
    await deploy(releasedChart, releasedValues);
    const template = at(await first('deployments'), 'spec.template');
    await deploy(`${chart} --reuse-values`, '');
    expect(at(await first('deployments'), 'spec.template')).toEqual(template);

    await deploy(`${chart} --reuse-values`, [...examples.values()].join(''));
    const pod = await pendingPod(`${replicas},team=payments`);
    expect(at(pod, 'spec.serviceAccountName')).toBe('my-spool');
    expect(at(pod, 'spec.securityContext')).toEqual({
      runAsNonRoot: true,
      seccompProfile: { type: 'RuntimeDefault' },
    });
  });
});
