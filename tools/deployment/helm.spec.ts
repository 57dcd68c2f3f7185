import { describe, expect, it } from '@jest/globals';
import { parseAllDocuments } from 'yaml';
import { at, documentedSettings, read, runnerOf } from './support.js';

const helm = runnerOf('helm');
const chart = 'docker/helm/spool';
const workloads = ['Deployment', 'Job'];

/** The manifests of a file of values, by their kinds. They are parsed as YAML 1.1, as Kubernetes does. */
const render = (values = '', release = 'my-spool', kubernetes = '1.30.0'): Record<string, unknown> => {
  const options = ['template', release, chart, '--values', '-', '--kube-version', kubernetes];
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

const everything = `
imagePullSecrets: [{ name: first }, second]
publicUrl: https://spool.example
trustedProxies: [10.0.0.0/8, '::1']
pushAllow: ['*.shop.example', 10.20.0.0/16]
shutdownTimeoutMs: 60000
databasePoolSize: 20
databaseTls: { mode: verify-ca, secret: certificates, clientCertificate: true }
resources: { limits: { cpu: 2 } }
migrations: { podAnnotations: { sidecar.istio.io/inject: false } }
autoscaling: { enabled: true }
networkPolicy:
  enabled: true
  monitoringNamespace: monitoring
  clientNamespaces: [2027]
  providerPort: 443
  collectorPort: 4318
  pushPorts: [8443]
  extraEgress: [{ ports: [{ port: 5353, protocol: UDP }] }]
serviceMonitor: { enabled: true, labels: { release: prometheus } }
`;
const defaults = render();
const full = render(everything);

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
    const manifests = render(
      '{ image: { tag: 20270101 }, migrations: { activeDeadlineSeconds: 1000000 } }',
      'no',
    );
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
    expect(at(render('', 'my-spool', '1.25.0'), policy)).toBeUndefined();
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

describe('The page on deployment', () => {
  const page = read('docs/running/deploy.md');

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
    const manifests = render(/^```yaml\n(.*?)^```/ms.exec(page)?.[1]);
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
