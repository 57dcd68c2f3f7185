import { read } from './support.ts';

export const chart = 'docker/helm/spool';

/** Values that every released chart has. */
export const releasedValues = `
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

/** All values of the replicas and the migration. */
export const serverValues = `${releasedValues}
fullnameOverride: queue
service: { type: NodePort, annotations: { example.com/timeout: 60 } }
ingress:
  enabled: true
  annotations: { example.com/body-bytes: 16777216 }
  hosts: [{ host: '*.example.com' }, { paths: [{ path: /v1 }] }]
serviceAccount: { create: true, automount: true, annotations: { example.com/role: 111122223333 } }
podLabels: { cost-centre: 20270101, 'on': 'no' }
podAnnotations: { sidecar.istio.io/inject: true, template: "{{ .Data }}: 'é' #\\n---\\n\\n", empty: '' }
podSecurityContext: { runAsUser: 1000640000, runAsGroup: 0 }
securityContext: { readOnlyRootFilesystem: false, capabilities: { add: [NET_BIND_SERVICE] } }
nodeSelector: { dedicated: true }
tolerations: [{ operator: Exists }]
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms: [{ matchExpressions: [{ key: pool, operator: Exists }] }]
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: rack, labelSelector: {} }]
topologySpreadConstraints:
  - { maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule }
  - { maxSkew: 2, topologyKey: rack, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { a: b } } }
extraCaCerts: { secret: authority, key: bundle.pem }
extraEnv:
  - { name: SPOOL_DRAIN_DELAY_MS, value: 0 }
  - { name: SPOOL_API_KEY, valueFrom: { secretKeyRef: { name: keys, key: first } } }
extraEnvFrom: [{ configMapRef: { name: settings } }]
extraVolumes: [{ name: sockets, emptyDir: {} }]
extraVolumeMounts: [{ name: sockets, mountPath: /sockets }]
extraInitContainers:
  - name: proxy
    image: proxy
    restartPolicy: Always
    securityContext: &restricted { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
extraContainers: [{ name: logs, image: logs, securityContext: *restricted }]
`;

const relayValues = `${serverValues}
relays:
  shop: { existingSecret: shop-relay }
  billing:
    existingSecret: billing-relay
    replicas: 0
    extraArgs: [--table, 2027]
    resources: { limits: { memory: 256Mi } }
    databasePort: 6432
    podLabels: { team: billing }
    podAnnotations: { example.com/port: 9464 }
    serviceAccount: { name: billing, automount: true }
    extraEnv: [{ name: PGSSLMODE, value: require }]
    extraEnvFrom: [{ configMapRef: { name: billing } }]
    extraVolumes: [{ name: billing, emptyDir: {} }]
    extraVolumeMounts: [{ name: billing, mountPath: /billing }]
    extraInitContainers: [{ name: billing-proxy, image: proxy, restartPolicy: Always, securityContext: *restricted }]
`;

export const everything = `${relayValues.replace('\nnetworkPolicy:', "$&\n  fromRanges: [35.191.0.0/16, '2600:2d00:1:1::/64']")}
httpRoute:
  enabled: true
  parentRefs: [{ name: company, namespace: gateways, sectionName: https }]
  hostnames: [spool.example, '*.example.com']
  annotations: { example.com/weight: 1 }
  timeout: 1m30s
`;

/** The packaged chart of the last release. */
export const releasedChart = 'tools/deployment/releases/spool-0.14.0.tgz';

export const page = read('docs/running/kubernetes.md');

/** The page's examples of values, by their headings. */
export const examples = new Map(
  page.split('\n## ').flatMap((section) => {
    const [, heading, values] = /^(.+?)\n.*?```yaml\n(?!apiVersion)(.*?)```/s.exec(section) ?? [];
    return heading === undefined || values === undefined ? [] : [[heading, values] as const];
  }),
);
