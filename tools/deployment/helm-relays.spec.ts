import { describe, expect, it } from '@jest/globals';
import { parseAllDocuments } from 'yaml';
import { chart, everything, examples } from './chart-values.ts';
import { runnerOf } from './support.ts';

const helm = runnerOf('helm');

/** The manifests by their kinds and names. */
const render = (values = '') =>
  Object.fromEntries(
    parseAllDocuments(helm(['template', 'my-spool', chart, '--values', '-'], { input: values }), {
      version: '1.1',
    })
      .map((document) => document.toJS())
      .map((manifest) => [`${manifest.kind}/${manifest.metadata.name}`, manifest]),
  );

describe('The relays of the chart', () => {
  const all = render(everything);
  const [shop, billing] = ['shop', 'billing'].map((name) => all[`Deployment/queue-relay-${name}`].spec);

  it.each(['', 'relays: null', 'relays: { shop: null }'])('are off with %j', (values) => {
    expect(JSON.stringify(render(values))).not.toContain('relay');
  });

  it('send to the service, and serve their probes', () => {
    const { spec } = render(examples.get('Outbox relays'))['Deployment/my-spool-relay-shop'];
    expect(spec.template.spec.containers).toMatchObject([
      {
        args: ['spool', 'relay', '--host', '0.0.0.0', '--port', '9464'],
        env: [{ name: 'SPOOL_URL', value: 'http://my-spool:80' }],
        envFrom: [{ secretRef: { name: 'shop-relay' } }],
        ports: [{ name: 'monitor', containerPort: 9464 }],
        livenessProbe: { httpGet: { path: '/health/live', port: 'monitor' } },
        securityContext: { readOnlyRootFilesystem: true },
      },
    ]);
  });

  it('get the nodes and the authority of Spool, but no secret of Spool or of another relay', () => {
    expect(shop.replicas).toBe(1);
    expect(shop.template.spec).toMatchObject({
      automountServiceAccountToken: false,
      nodeSelector: { dedicated: 'true' },
      volumes: [{ name: 'extra-ca' }],
      containers: [
        {
          env: [{ name: 'SPOOL_URL' }, { name: 'NODE_EXTRA_CA_CERTS' }],
          envFrom: [{ secretRef: { name: 'shop-relay' } }],
        },
      ],
    });
    for (const member of ['initContainers', 'serviceAccountName', 'affinity.podAntiAffinity'])
      expect(shop.template.spec).not.toHaveProperty(member);
  });

  it('take values of their own', () => {
    expect(billing.replicas).toBe(0);
    expect(billing.template).toMatchObject({
      metadata: { labels: { team: 'billing', 'cost-centre': '20270101' } },
      spec: {
        serviceAccountName: 'billing',
        initContainers: [{ name: 'billing-proxy' }],
        volumes: [{ name: 'extra-ca' }, { name: 'billing' }],
        containers: [{ resources: { limits: { memory: '256Mi' } } }],
      },
    });
    expect(billing.template.spec.containers[0].args.slice(-2)).toEqual(['--table', '2027']);
  });

  it('count as no replica', () => {
    expect(shop.template.metadata.labels).not.toMatchObject(all['Service/queue'].spec.selector);
    expect(shop.template.metadata.labels).not.toMatchObject(billing.selector.matchLabels);
    const [{ name }] = all['Service/queue-relay-shop'].spec.ports;
    expect(all['ServiceMonitor/queue-relay-shop'].spec.endpoints).toMatchObject([{ port: name }]);
    expect(all['ServiceMonitor/queue'].spec.endpoints).not.toMatchObject([{ port: name }]);
  });

  it('reach the replicas and their databases through the network policy', () => {
    const ports = [{ port: 3000 }];
    const toReplicas = { to: [{ podSelector: all['Deployment/queue'].spec.selector }], ports };
    expect(all['NetworkPolicy/queue'].spec.ingress).toContainEqual({
      from: [{ podSelector: shop.selector }],
      ports,
    });
    expect(all['NetworkPolicy/queue-relay-shop'].spec.egress).toEqual([
      toReplicas,
      { ports: [{ port: 3306 }, { port: 5432 }] },
    ]);
    expect(all['NetworkPolicy/queue-relay-billing'].spec.egress).toEqual([
      toReplicas,
      { ports: [{ port: 6432 }] },
    ]);
  });

  it.each([
    ['shop: {}', 'relays.shop needs existingSecret'],
    ['shop: { existingSecret: a, replica: 2 }', 'replica'],
    ['My_Shop: { existingSecret: a }', 'My_Shop'],
    [`${'a'.repeat(49)}: { existingSecret: a }`, 'more than 63 characters'],
  ])('refuse %j', (relay, message) => {
    expect(() => render(`relays: { ${relay} }`)).toThrow(message);
  });
});
