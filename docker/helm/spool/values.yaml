# docs/running/kubernetes.md has examples.
# The database is not part of this chart: DATABASE_URL in the secret names it.
image:
  repository: spool
  tag: '0.6.0'
  pullPolicy: IfNotPresent

# Secrets for a private registry, such as [{ name: registry }].
imagePullSecrets: []

# The name of the chart's objects, which is the name of the release unless set.
fullnameOverride: ''

replicas: 3

# A secret of yours, there before the chart is installed. Its entries become settings (docs/reference/settings.md): DATABASE_URL;
# for the first start SPOOL_ADMIN_PASSWORD and SPOOL_API_KEY, or both are random and printed in the log of one pod.
# SPOOL_ENCRYPTION_KEY in it encrypts the stored secrets of pushes and alerts (docs/running/encryption.md).
# A value below overrides the secret when it is set. An empty or null one leaves the setting to the secret.
existingSecret: spool

# The address in the browser, such as https://spool.example, and the network of the ingress whose X-Forwarded-* are trusted.
publicUrl: ''
trustedProxies: ''

# The hosts and networks that pushes and alerts may reach (docs/guides/push.md), such as [hooks.shop.example, 10.20.0.0/16].
pushAllow: []

# The time that a pod serves after it is not ready, and the limit of its stop after that (15000 unless set). The grace
# period must exceed the sum of both. Unless set, it is the sum of these values plus 10 seconds, and at least 30.
drainDelayMs: 5000
shutdownTimeoutMs: null
terminationGracePeriodSeconds: null

databasePoolSize: null

# TLS to the database (docs/running/connecting.md): off, required, verify-ca or verify-identity. The secret is one of yours: ca.pem
# in it is the authority of the database's certificate; with clientCertificate, client.pem and client.key are Spool's own.
databaseTls:
  mode: ''
  secret: ''
  clientCertificate: false

resources:
  requests:
    cpu: 500m
    memory: 256Mi
  limits:
    memory: 1Gi

service:
  port: 80
  # ClusterIP unless set. Some ingress controllers need NodePort, or annotations.
  type: ''
  annotations: {}

# Also set publicUrl and trustedProxies.
ingress:
  enabled: false
  className: ''
  annotations: {}
  # Such as [{ host: spool.example }]. Unless a host lists its paths, they are [{ path: /, pathType: Prefix }].
  hosts: []
  # Such as [{ secretName: spool-tls, hosts: [spool.example] }].
  tls: []

# With create, the chart makes this account, and <name>-migrate for the migration job. Without create, the name is that
# of an account of yours. Spool never calls Kubernetes, so only a sidecar needs automount.
serviceAccount:
  create: false
  name: ''
  annotations: {}
  automount: false

podLabels: {}
podAnnotations: {}

# Changes to the defaults, in which '' removes a member. Pods have runAsNonRoot, the seccomp profile RuntimeDefault, and
# 1000 as runAsUser, runAsGroup and fsGroup. On OpenShift, set these three to ''.
podSecurityContext: {}
# Spool's containers have a read-only root file system, no capabilities and no privilege escalation.
securityContext: {}

nodeSelector: {}
tolerations: []
# The migration job gets only the nodeAffinity.
affinity: {}
# Unless set, the replicas prefer different nodes. A constraint without a labelSelector selects the replicas.
topologySpreadConstraints: []

# Certificate authorities to trust besides the public ones: the PEM entry of either a config map or a secret of yours.
extraCaCerts:
  configMap: ''
  secret: ''
  key: ca.crt

# For the replicas and the migration job, as Kubernetes writes them. extraEnv overrides other values and the secret.
extraEnv: []
extraEnvFrom: []
extraVolumes: []
extraVolumeMounts: []
extraInitContainers: []
# For the replicas alone, because the job would never end.
extraContainers: []

# Migrations run as a job before each install and upgrade; pods refuse to start without.
migrations:
  backoffLimit: 3
  activeDeadlineSeconds: 3600
  # These override the entries above, for example to keep out the sidecar of a service mesh, with which the job would never end.
  podLabels: {}
  podAnnotations: {}

# One deployment of `spool relay` per outbox table (docs/guides/outbox.md), by a name of your choice.
relays: {}
#  shop:
#    # A secret of yours with SPOOL_OUTBOX_DATABASE_URL, and a SPOOL_API_KEY with the scope enqueue.
#    existingSecret: shop-relay
#    replicas: 1
#    # Options of the command, such as [--table, shop_outbox].
#    extraArgs: []
#    resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 512Mi } }
#    # For the network policy. Unless set, the relay may connect to the ports 3306 and 5432.
#    databasePort: null
#    # These are added to the labels and annotations above.
#    podLabels: {}
#    podAnnotations: {}
#    # A relay does not get the values above that have these names.
#    serviceAccount: { name: '', automount: false }
#    extraEnv: []
#    extraEnvFrom: []
#    extraVolumes: []
#    extraVolumeMounts: []
#    extraInitContainers: []

# A number or a percentage. Unless set, it is 2, or one less than the replicas when they are fewer than three.
disruptionBudget:
  minAvailable: null

autoscaling:
  enabled: false
  minReplicas: 3
  maxReplicas: 6
  cpuPercent: 70

# Lets in these namespaces alone, and lets pods out to DNS and to these ports alone.
networkPolicy:
  enabled: false
  fromNamespace: ingress
  # The namespace of Prometheus.
  monitoringNamespace: ''
  # The namespaces of producers and workers that call the service directly.
  clientNamespaces: []
  databasePort: 3306
  # The port of the identity provider (SPOOL_OIDC_ISSUER), usually 443. For a provider in the cluster, that of its pods.
  providerPort: null
  # The port of the collector of traces (OTEL_EXPORTER_OTLP_ENDPOINT), usually 4318.
  collectorPort: null
  # The ports of the receivers of pushes and alerts, such as [443]. For a receiver in the cluster, that of its pods.
  pushPorts: []
  # More egress rules, as Kubernetes writes them.
  extraEgress: []

# For the operator of Prometheus: the entry of a secret that holds a key with the permission read.
serviceMonitor:
  enabled: false
  keySecret: spool-metrics
  keyName: key
  # The labels by which your Prometheus selects monitors, such as { release: kube-prometheus-stack }.
  labels: {}
