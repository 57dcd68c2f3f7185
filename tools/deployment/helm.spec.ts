import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import { parseAllDocuments } from 'yaml';
import {
  chart,
  everything,
  examples,
  page,
  releasedChart,
  releasedValues,
  serverValues,
} from './chart-values.ts';
import { at, documentedSettings, read, runnerOf } from './support.ts';

const helm = runnerOf('helm');
const workloads = ['Deployment', 'Job'];

/** The manifests of a file of values, by their kinds. They are parsed as YAML 1.1, as Kubernetes does. */
const render = (
  values = '',
  { release = 'my-spool', kubernetes = '1.30.0', source = chart } = {},
): Record<string, unknown> => {
  const options = ['template', release, source, '--values', '-', '--kube-version', kubernetes];
  const documents = parseAllDocuments(helm(options, { input: values }), { version: '1.1' });
  expect(documents.flatMap(({ errors }) => errors)).toEqual([]);
  return Object.fromEntries(documents.map((document) => [document.get('kind'), document.toJS()]));
};

const podOf = (manifest: unknown): unknown => at(manifest, 'spec.template.spec');
const containerOf = (manifest: unknown): unknown => at(podOf(manifest), 'containers.0');
const envOf = (manifest: unknown): Record<string, unknown> =>
  Object.fromEntries(
    [at(containerOf(manifest), 'env') ?? []].flat().map((entry) => [at(entry, 'name'), at(entry, 'value')]),
  );

const defaults = render();
const full = render(releasedValues);
const fitted = render(serverValues);

describe('The chart', () => {
  it.each(['', everything])('passes the lint of Helm (%#)', (values) => {
    expect(helm(['lint', '--strict', chart, '--values', '-'], { input: values })).toContain(
      '0 chart(s) failed',
    );
  });

  it.each(workloads)('runs its %s without privileges', (kind) => {
    expect(podOf(defaults[kind])).toMatchObject({
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
    });
    expect(at(containerOf(defaults[kind]), 'securityContext')).toEqual({
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'] },
    });
  });

  it.each(workloads)('gives its %s the pull secrets and all resources', (kind) => {
    expect(at(podOf(full[kind]), 'imagePullSecrets')).toEqual([{ name: 'first' }, { name: 'second' }]);
    expect(at(containerOf(full[kind]), 'resources.limits')).toEqual({ cpu: 2, memory: '1Gi' });
  });

  it('selects its replicas by their labels, and not the migration', () => {
    const labels = at(full, 'Deployment.spec.template.metadata.labels');
    expect(at(full, 'Deployment.spec.selector.matchLabels')).toEqual(labels);
    expect(at(full, 'Service.spec.selector')).toEqual(labels);
    expect(at(full, 'PodDisruptionBudget.spec.selector.matchLabels')).toEqual(labels);
    expect(at(full, 'Job.spec.template.metadata.labels')).not.toEqual(labels);
  });

  it('keeps names and annotations as text, and large numbers whole', () => {
    const manifests = render('{ image: { tag: 20270101 }, migrations: { activeDeadlineSeconds: 1000000 } }', {
      release: 'no',
    });
    expect(at(manifests, 'Service.metadata')).toMatchObject({
      name: 'no',
      labels: { 'app.kubernetes.io/instance': 'no' },
    });
    expect(at(containerOf(manifests['Job']), 'image')).toBe('spool:20270101');
    expect(at(manifests, 'Job.spec.activeDeadlineSeconds')).toBe(1_000_000);
    expect(at(full, 'Job.spec.template.metadata.annotations')).toEqual({
      'sidecar.istio.io/inject': 'false',
    });
  });

  it.each([
    ['', 30],
    ['shutdownTimeoutMs: 60000', 75],
    ['terminationGracePeriodSeconds: 21', 21],
  ])('gives a pod with %j a grace period of %i seconds', (values, seconds) => {
    expect(at(podOf(render(values)['Deployment']), 'terminationGracePeriodSeconds')).toBe(seconds);
  });
});

describe('The settings of the chart', () => {
  it('leave to the secret what is not set', () => {
    expect(envOf(defaults['Deployment'])).toEqual({
      SPOOL_MIGRATIONS: 'manual',
      SPOOL_DRAIN_DELAY_MS: '5000',
    });
    expect(envOf(defaults['Job'])).toEqual({});
  });

  it('count 0 and an unquoted off as set', () => {
    expect(envOf(render('{ drainDelayMs: 0, databaseTls: { mode: off } }')['Deployment'])).toMatchObject({
      SPOOL_DRAIN_DELAY_MS: '0',
      SPOOL_DATABASE_TLS: 'off',
    });
  });

  it('are documented ones, with the given values', () => {
    const env = envOf(full['Deployment']);
    expect(env).toMatchObject({
      SPOOL_PUBLIC_URL: 'https://spool.example',
      SPOOL_TRUSTED_PROXIES: '10.0.0.0/8,::1',
      SPOOL_SHUTDOWN_TIMEOUT_MS: '60000',
      SPOOL_DATABASE_POOL_SIZE: '20',
    });
    expect(documentedSettings).toEqual(expect.arrayContaining(Object.keys(env)));
  });

  it.each(workloads)('name the TLS files where the %s mounts them', (kind) => {
    const mountPath = '/etc/spool/database-tls';
    expect(envOf(full[kind])).toMatchObject({
      SPOOL_DATABASE_TLS: 'verify-ca',
      SPOOL_DATABASE_TLS_CA: `${mountPath}/ca.pem`,
      SPOOL_DATABASE_TLS_CERT: `${mountPath}/client.pem`,
      SPOOL_DATABASE_TLS_KEY: `${mountPath}/client.key`,
    });
    const name = 'database-tls';
    expect(at(containerOf(full[kind]), 'volumeMounts')).toContainEqual({ name, mountPath, readOnly: true });
    expect(at(podOf(full[kind]), 'volumes')).toContainEqual({ name, secret: { secretName: 'certificates' } });
  });

  it('name no authority in the mode required', () => {
    const { Job: job } = render('databaseTls: { mode: required, secret: own, clientCertificate: true }');
    expect(Object.keys(envOf(job))).toEqual([
      'SPOOL_DATABASE_TLS',
      'SPOOL_DATABASE_TLS_CERT',
      'SPOOL_DATABASE_TLS_KEY',
    ]);
  });

  it('are refused with a client certificate that no secret holds', () => {
    expect(() => render('databaseTls: { clientCertificate: true }')).toThrow('needs databaseTls.secret');
  });
});

describe.each(workloads)('The pods of the %s', (kind) => {
  it('keep labels and annotations as text', () => {
    expect(at(fitted[kind], 'spec.template.metadata')).toMatchObject({
      labels: { 'cost-centre': '20270101', on: 'no' },
      annotations: {
        'sidecar.istio.io/inject': String(kind !== 'Job'),
        template: "{{ .Data }}: 'é' #\n---\n\n",
        empty: '',
      },
    });
  });

  it('go to the chosen nodes', () => {
    expect(podOf(fitted[kind])).toMatchObject({
      nodeSelector: { dedicated: 'true' },
      tolerations: [{ operator: 'Exists' }],
      affinity: { nodeAffinity: expect.any(Object) },
    });
  });

  it('change only the given members of their security contexts', () => {
    expect(at(podOf(fitted[kind]), 'securityContext')).toMatchObject({
      runAsNonRoot: true,
      runAsUser: 1_000_640_000,
      runAsGroup: 0,
    });
    expect(at(containerOf(fitted[kind]), 'securityContext')).toEqual({
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: false,
      capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] },
    });
  });

  it('get the authority, and the extra settings, volumes and init containers', () => {
    expect(envOf(fitted[kind])).toMatchObject({
      NODE_EXTRA_CA_CERTS: '/etc/spool/extra-ca/ca.crt',
      SPOOL_DRAIN_DELAY_MS: '0',
    });
    expect(containerOf(fitted[kind])).toMatchObject({
      env: expect.not.arrayContaining([{ name: 'SPOOL_DRAIN_DELAY_MS', value: '5000' }]),
      envFrom: [{ secretRef: { name: 'spool' } }, { configMapRef: { name: 'settings' } }],
      volumeMounts: expect.arrayContaining([
        { name: 'extra-ca', mountPath: '/etc/spool/extra-ca', readOnly: true },
        { name: 'sockets', mountPath: '/sockets' },
      ]),
    });
    expect(podOf(fitted[kind])).toMatchObject({
      initContainers: [{ name: 'proxy' }],
      volumes: expect.arrayContaining([
        {
          name: 'extra-ca',
          secret: { secretName: 'authority', items: [{ key: 'bundle.pem', path: 'ca.crt' }] },
        },
        { name: 'sockets', emptyDir: {} },
      ]),
    });
  });
});

describe('The values', () => {
  const parent = mkdtempSync(path.join(tmpdir(), 'spool-parent-chart-'));
  afterAll(() => rmSync(parent, { recursive: true }));
  const withoutIds = { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } };

  it.each(['', everything, "replicas: '2'\nresources: null\ndisruptionBudget: null"])(
    'of the last release render the same objects (%#)',
    (given) => {
      const withTag = `${given}\nimage: { tag: same }`;
      expect(render(withTag)).toEqual(render(withTag, { source: releasedChart }));
    },
  );

  it.each([
    ['replicaCount: 2', 'replicaCount'],
    ['ingress: { hosts: [{ hots: a }] }', 'hots'],
    ['podSecurityContext: { runAsUsr: 1 }', 'runAsUsr'],
    ['replicas: many', 'replicas'],
    ['ingress: { enabled: true }', 'ingress.hosts'],
    ['httpRoute: { enabled: true, parentRefs: [{ name: a }] }', 'publicUrl'],
    ['{ publicUrl: https://a.example, httpRoute: { enabled: true } }', 'httpRoute.parentRefs'],
    [
      '{ publicUrl: https://a.example, httpRoute: { enabled: true, parentRefs: [{ name: a }] } }',
      'sectionName',
    ],
    ['httpRoute: { timeout: 60 }', 'timeout'],
    ['httpRoute: { timeout: 1d }', 'timeout'],
    ['networkPolicy: { fromRanges: [10.0.0.1] }', 'fromRanges'],
    ['extraCaCerts: { configMap: a, secret: b }', 'extraCaCerts.secret'],
    ['podLabels: { app.kubernetes.io/name: mine }', 'app.kubernetes.io/name'],
  ])('%j are refused with the name %s', (values, name) => {
    expect(() => render(values)).toThrow(name);
  });

  it('give the migration nothing that could keep it from starting or ending', () => {
    const [replica, job] = workloads.map((kind) => podOf(fitted[kind]));
    expect(replica).toMatchObject({ containers: [{ name: 'spool' }, { name: 'logs' }] });
    expect(replica).toHaveProperty('affinity.podAntiAffinity');
    expect(job).toMatchObject({ containers: [{ name: 'migrate' }] });
    expect(job).not.toHaveProperty('affinity.podAntiAffinity');
  });

  it('spread the replicas, unless a constraint has its own selector', () => {
    expect(at(podOf(fitted['Deployment']), 'topologySpreadConstraints')).toMatchObject([
      { topologyKey: 'zone', labelSelector: at(defaults, 'Deployment.spec.selector') },
      { topologyKey: 'rack', labelSelector: { matchLabels: { a: 'b' } } },
    ]);
  });

  it('lead the ingress to the service', () => {
    const backend = { service: { name: at(fitted, 'Service.metadata.name'), port: { name: 'http' } } };
    expect(at(fitted, 'Ingress.spec.rules')).toEqual([
      { host: '*.example.com', http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } },
      { http: { paths: [{ path: '/v1', pathType: 'Prefix', backend }] } },
    ]);
  });

  it('name an existing account for all pods', () => {
    const manifests = render('serviceAccount: { name: mine }');
    expect(workloads.map((kind) => at(podOf(manifests[kind]), 'serviceAccountName'))).toEqual([
      'mine',
      'mine',
    ]);
    expect(manifests).not.toHaveProperty('ServiceAccount');
  });

  it.each([
    examples.get('Pod security and OpenShift'),
    'podSecurityContext: { runAsUser: null, runAsGroup: null, fsGroup: null }',
  ])('leave the user and the groups to OpenShift (%#)', (values) => {
    const manifests = render(values);
    for (const kind of workloads) expect(at(podOf(manifests[kind]), 'securityContext')).toEqual(withoutIds);
  });

  it('can come from a parent chart', () => {
    cpSync(new URL(`../../${chart}`, import.meta.url), path.join(parent, 'charts/spool'), {
      recursive: true,
    });
    writeFileSync(
      path.join(parent, 'Chart.yaml'),
      "{ apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{ name: spool, version: '*', condition: spool.enabled }] }",
    );
    writeFileSync(
      path.join(parent, 'values.yaml'),
      "global: { region: north }\nspool: { enabled: true, podSecurityContext: { runAsUser: '', runAsGroup: '', fsGroup: '' } }",
    );
    expect(at(podOf(render('', { source: parent })['Job']), 'securityContext')).toEqual(withoutIds);
  });
});

describe.each([
  ['https://tools.example', '/'],
  ['https://tools.example/', '/'],
  ['https://tools.example/spool', '/spool'],
  ['https://Tools.example:8443/team/Spool/', '/team/Spool'],
])('The public address %s', (publicUrl, publicPath) => {
  const manifests = render(`
publicUrl: ${publicUrl}
httpRoute: { enabled: true, parentRefs: [{ name: company, sectionName: https }] }
ingress:
  enabled: true
  hosts: [{ host: tools.example }, { host: other.example }, {}, { host: tools.example, paths: [{ path: /v1 }] }]
`);

  it(`makes ${publicPath} the default path of the ingress, only for its host`, () => {
    const rules = [at(manifests, 'Ingress.spec.rules')].flat();
    expect(rules.map((rule) => at(rule, 'http.paths.0.path'))).toEqual([publicPath, '/', '/', '/v1']);
  });

  it('gives the route its host and path', () => {
    expect(at(manifests, 'HTTPRoute.spec')).toEqual({
      parentRefs: [{ name: 'company', sectionName: 'https' }],
      hostnames: ['tools.example'],
      rules: [
        {
          matches: [{ path: { type: 'PathPrefix', value: publicPath } }],
          backendRefs: [{ name: at(manifests, 'Service.metadata.name'), port: 80 }],
          timeouts: { request: '1h' },
        },
      ],
    });
  });
});

describe('The route', () => {
  it('takes the given hosts, annotations and timeout', () => {
    expect(render(everything)['HTTPRoute']).toMatchObject({
      metadata: { name: 'queue', annotations: { 'example.com/weight': '1' } },
      spec: { hostnames: ['spool.example', '*.example.com'], rules: [{ timeouts: { request: '1m30s' } }] },
    });
  });

  it.each([
    ['null', { request: '1h' }],
    ["''", undefined],
  ])('with the timeout %s has the timeouts %j', (timeout, timeouts) => {
    const route = `{ enabled: true, parentRefs: [{ name: a, port: 443 }], timeout: ${timeout} }`;
    const manifests = render(`{ publicUrl: https://a.example, httpRoute: ${route} }`);
    expect(at(manifests, 'HTTPRoute.spec.rules.0.timeouts')).toEqual(timeouts);
  });
});

describe('The disruption budget', () => {
  it.each([
    ['replicas: 1', 0],
    ['replicas: 2', 1],
    ['replicas: 3', 2],
    ['replicas: 6', 2],
    ['autoscaling: { enabled: true, minReplicas: 2 }', 1],
    ['disruptionBudget: { minAvailable: 0 }', 0],
    ['disruptionBudget: { minAvailable: 3 }', 3],
    ['disruptionBudget: { minAvailable: 50% }', '50%'],
  ])('with %j keeps %s', (values, minAvailable) => {
    expect(at(render(values), 'PodDisruptionBudget.spec.minAvailable')).toBe(minAvailable);
  });

  it('lets pods go that are not ready, where Kubernetes has that policy', () => {
    const policy = 'PodDisruptionBudget.spec.unhealthyPodEvictionPolicy';
    expect(at(defaults, policy)).toBe('AlwaysAllow');
    expect(at(render('', { kubernetes: '1.25.0' }), policy)).toBeUndefined();
  });
});

describe('The network policy', () => {
  const openIn = (manifests: unknown) => ({
    namespaces: [at(manifests, 'NetworkPolicy.spec.ingress')]
      .flat()
      .flatMap((rule) => Object.values(at(rule, 'from.0.namespaceSelector.matchLabels') ?? {})),
    ports: [at(manifests, 'NetworkPolicy.spec.egress')].flat().map((rule) => at(rule, 'ports.0.port')),
  });

  it('opens only the ingress, the database and DNS by itself', () => {
    expect(openIn(render('networkPolicy: { enabled: true }'))).toEqual({
      namespaces: ['ingress'],
      ports: [3306, 53],
    });
  });

  it("opens only Spool's port to the ranges of a load balancer", () => {
    const values =
      "networkPolicy: { enabled: true, fromNamespace: '', fromRanges: [35.191.0.0/16, 'fd00::/8'] }";
    expect(at(render(values), 'NetworkPolicy.spec.ingress')).toEqual([
      { from: [{ ipBlock: { cidr: '35.191.0.0/16' } }], ports: [{ port: 3000 }] },
      { from: [{ ipBlock: { cidr: 'fd00::/8' } }], ports: [{ port: 3000 }] },
    ]);
  });

  it('opens Prometheus, clients, the provider, the collector and receivers', () => {
    expect(openIn(full)).toEqual({
      namespaces: ['ingress', 'monitoring', '2027'],
      ports: [3306, 443, 4318, 8443, 53, 5353],
    });
    expect(envOf(at(full, 'Deployment'))).toMatchObject({ SPOOL_PUSH_ALLOW: '*.shop.example,10.20.0.0/16' });
  });
});

describe('The service monitor', () => {
  it('names the job as the alerts and the dashboard select it', () => {
    const labels = new Map(Object.entries(at(full, 'Service.metadata.labels') ?? {}));
    const queries = read('docker/prometheus/rules.yaml') + read('docker/grafana/dashboards/spool.json');
    const jobs = [...queries.matchAll(/job=\\?"([^"\\]+)/g)].map(([, job]) => job);
    expect([...new Set(jobs)]).toEqual([labels.get(String(at(full, 'ServiceMonitor.spec.jobLabel')))]);
  });

  it('selects the service, and has the labels by which Prometheus selects it', () => {
    expect(at(full, 'ServiceMonitor.spec.selector.matchLabels')).toEqual(at(full, 'Service.metadata.labels'));
    expect(at(full, 'ServiceMonitor.metadata.labels.release')).toBe('prometheus');
  });
});

describe('The page on Kubernetes', () => {
  it('installs the chart with the secret that it creates', () => {
    const [, secret] = /^kubectl create secret generic (\S+)/m.exec(page) ?? [];
    const options = /^helm install (.+\\\n.+)/m.exec(page)?.[1]?.split(/[\s\\]+/) ?? [];
    const documents = parseAllDocuments(helm(['template', ...options, '--kube-version', '1.30.0'], {}));
    const deployment: unknown = documents.find((document) => document.get('kind') === 'Deployment')?.toJS();
    expect(containerOf(deployment)).toMatchObject({
      image: expect.stringMatching(/^registry\.example\/spool:/),
      envFrom: [{ secretRef: { name: secret } }],
    });
    expect(envOf(deployment)).toMatchObject({
      SPOOL_PUBLIC_URL: 'https://spool.example',
      SPOOL_TRUSTED_PROXIES: '10.0.0.0/8',
    });
  });

  it('has values that verify the database for the replicas and the migrations', () => {
    const manifests = render(examples.get('TLS to the database'));
    for (const kind of workloads) {
      expect(envOf(manifests[kind])).toMatchObject({
        SPOOL_DATABASE_TLS: 'verify-identity',
        SPOOL_DATABASE_TLS_CA: '/etc/spool/database-tls/ca.pem',
      });
      expect(at(podOf(manifests[kind]), 'volumes')).toContainEqual({
        name: 'database-tls',
        secret: { secretName: 'spool-database-tls' },
      });
    }
  });
});
