# docs/running/kubernetes.md has examples. Helm refuses a value that the chart does not have.
# The chart runs no database. DATABASE_URL in the secret names your database.
#
# As a subchart, use the value `enabled` as the dependency's condition. The chart ignores `global`. If its
# objects' names clash with yours, set fullnameOverride. If your chart creates Spool's secret, make it a
# pre-install,pre-upgrade hook with a negative weight, so that it exists before the migration job. The database
# must already be running when that job starts.
image:
  repository: spool
  tag: '0.14.0'
  pullPolicy: IfNotPresent

# Secrets for a private registry, such as [{ name: registry }].
imagePullSecrets: []

# The name of the chart's objects. The default is the name of the Helm release.
fullnameOverride: ''

replicas: 3

# A secret that you create before you install the chart. Each entry becomes a setting
# (docs/reference/settings.md).
# DATABASE_URL is required. SPOOL_ADMIN_PASSWORD and SPOOL_API_KEY are for the first start. Without them,
# run `spool reset-admin` in a pod to get a password. Push queues and alert channels with secrets need
# SPOOL_ENCRYPTION_KEY (docs/running/encryption.md).
# If a value below and the secret both define a setting, the value is used. An empty or null value leaves the
# setting to the secret. Restart the pods after you change the secret.
existingSecret: spool

# The address that operators type into their browsers, such as https://spool.example or
# https://tools.example/spool.
publicUrl: ''
# The network of the ingress controller's pods, such as 10.0.0.0/8, or the ranges of a cloud's load balancer.
# Spool trusts their X-Forwarded-* headers.
trustedProxies: ''

# The hosts and networks that pushes and alerts may reach (docs/guides/push.md), such as [hooks.shop.example, 10.20.0.0/16].
pushAllow: []

# How long a stopping pod keeps serving after its readiness check has begun to fail.
drainDelayMs: 5000
# How long the pod may take to stop after the drain delay. The default is 15000.
shutdownTimeoutMs: null
# Must exceed drainDelayMs plus shutdownTimeoutMs. The default is their sum plus 10 seconds, and at least 30.
# The chart does not look at the secret. If you set a longer SPOOL_SHUTDOWN_TIMEOUT_MS there, also set this
# value.
terminationGracePeriodSeconds: null

# The setting SPOOL_DATABASE_POOL_SIZE of each replica.
databasePoolSize: null

# Encrypts the database connections of the replicas and the migration job (docs/running/connecting.md).
databaseTls:
  # off, preferred, required, verify-ca or verify-identity. By default, Spool uses TLS if the server offers it.
  mode: ''
  # A secret of yours. Its entry ca.pem is the certificate of the authority that signed the database's
  # certificate.
  secret: ''
  # Set this if the database requires a client certificate, and add client.pem and client.key to that secret.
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

# Also set publicUrl and trustedProxies. If you enable networkPolicy, set its fromNamespace to the
# controller's namespace.
# You can configure the controller with ingress.annotations, service.annotations and service.type.
ingress:
  enabled: false
  className: ''
  annotations: {}
  # Such as [{ host: spool.example }]. Unless a host lists its paths, they are [{ path: /, pathType: Prefix }].
  # For the host of publicUrl, the default path is that of publicUrl.
  hosts: []
  # Such as [{ secretName: spool-tls, hosts: [spool.example] }].
  tls: []

# A route of the Gateway API, for the path of publicUrl. Also set trustedProxies. If you enable networkPolicy,
# set its fromNamespace to the namespace of the gateway's pods, or set its fromRanges.
httpRoute:
  enabled: false
  # The gateways and their HTTPS listeners, such as [{ name: company, namespace: gateways, sectionName: https }].
  parentRefs: []
  # The default is the host of publicUrl.
  hostnames: []
  annotations: {}
  # How long a whole request may last. Long polls need more than 30s, and exports and the console's live updates
  # last much longer. Set it to '' for a gateway that does not support the timeouts of a route.
  timeout: 1h

# By default, the pods use the namespace's default service account.
serviceAccount:
  # Lets the chart create the account. The migration job runs before that, so the job gets a temporary account
  # <name>-migrate with the same annotations. Your cloud role or Vault role must trust both accounts.
  create: false
  # Without create, this is the name of an existing account of yours.
  name: ''
  annotations: {}
  # Spool never calls Kubernetes, so the pods get no service account token. Set this if a sidecar needs the
  # token.
  automount: false

# Labels and annotations for the replicas, the migration job and the relays. You cannot set the labels
# app.kubernetes.io/name, app.kubernetes.io/instance and app.kubernetes.io/component, because the chart
# selects its pods by them. The chart does not evaluate templates in any value.
podLabels: {}
podAnnotations: {}

# In both security contexts, you override individual fields, while the other fields keep their defaults. Set a
# field to '' to remove it.
# By default, pods have runAsNonRoot, the seccomp profile RuntimeDefault, and 1000 as runAsUser, runAsGroup
# and fsGroup. On OpenShift, set these three to ''.
podSecurityContext: {}
# Spool's containers have a read-only root file system, no capabilities and no privilege escalation.
securityContext: {}

# Of the following four values, the migration job and the relays get only nodeSelector, tolerations and
# affinity.nodeAffinity.
nodeSelector: {}
tolerations: []
# An upgrade starts a new replica before it stops an old one, so a required podAntiAffinity needs one spare
# node.
affinity: {}
# Unless set, the replicas prefer different nodes. A constraint without a labelSelector selects the replicas.
# This spreads them evenly over zones:
# [{ maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule }]
topologySpreadConstraints: []

# Certificate authorities that Spool trusts in addition to the public ones, such as the one that signed the
# certificate of your identity provider, mail server or push endpoints. Name either a config map or a secret,
# and the key of its PEM file. Restart the pods after you change the file.
extraCaCerts:
  configMap: ''
  secret: ''
  key: ca.crt

# The following five values apply to the replicas and the migration job, and are written as in a pod.
# extraEnv takes any setting. It overrides the other values and the secret.
extraEnv: []
# More secrets or config maps of settings. They override the secret.
extraEnvFrom: []
# Files for Spool or for your containers. A file that is mounted with subPath never changes.
extraVolumes: []
extraVolumeMounts: []
# Containers that start before Spool. With restartPolicy: Always, Kubernetes 1.29 and later keep such a
# container running beside Spool, and stop it after Spool has ended. Use that for a database proxy, which
# the migration job needs too.
# In a restricted namespace, each container that you add needs this securityContext:
# { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
extraInitContainers: []
# Containers that run beside Spool. Only the replicas get them, because the migration job would never end.
extraContainers: []

# A job runs the migrations before each install and upgrade, and its log shows their progress. A replica
# refuses to start while a migration is missing.
migrations:
  backoffLimit: 3
  # Kubernetes ends the job after this time. The next `helm upgrade` then continues the migration.
  # Helm itself waits only 5 minutes for the job, unless you pass --timeout.
  activeDeadlineSeconds: 3600
  # These override podLabels and podAnnotations for the job only. Use them to keep out a service mesh's
  # sidecar, with which the job would never end.
  podLabels: {}
  podAnnotations: {}

# One deployment of `spool relay` for each entry, under a name of your choice (docs/guides/outbox.md).
# A relay uses the same image, nodes, security contexts, pod labels, pod annotations and extraCaCerts as the
# replicas. It gets neither their secret nor their service account. With serviceMonitor, Prometheus scrapes
# the relays too.
relays: {}
#  shop:
#    # A secret of yours with SPOOL_OUTBOX_DATABASE_URL, and a SPOOL_API_KEY with the scope enqueue.
#    # It can contain any other setting of the relay.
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
#    # A relay does not get the values above that have these names. If it needs certificates or a database
#    # proxy, set them here. A relay has no extraContainers.
#    serviceAccount: { name: '', automount: false }
#    extraEnv: []
#    extraEnvFrom: []
#    extraVolumes: []
#    extraVolumeMounts: []
#    extraInitContainers: []

# A number or a percentage. Unless set, it is 2, or one less than the replicas when they are fewer than three.
disruptionBudget:
  minAvailable: null

# Scales Spool's replicas by their CPU use. To scale your workers, see docs/running/kubernetes.md.
autoscaling:
  enabled: false
  minReplicas: 3
  maxReplicas: 6
  cpuPercent: 70

# Accepts connections only from the namespaces and ranges below, and lets the pods connect only to DNS and to
# the ports below.
# List the namespaces of your producers, your workers and Prometheus. Also list the ports of your identity
# provider, your trace collector, and the endpoints that receive pushes and alerts.
networkPolicy:
  enabled: false
  # The namespace of the ingress controller.
  fromNamespace: ingress
  # The address ranges of a load balancer that is no pod, such as [130.211.0.0/22, 35.191.0.0/16].
  fromRanges: []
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

# Lets the Prometheus operator scrape Spool. The entry keyName of the secret keySecret must hold an API key
# with the scope read.
serviceMonitor:
  enabled: false
  keySecret: spool-metrics
  keyName: key
  # The labels by which your Prometheus selects monitors, such as { release: kube-prometheus-stack }.
  labels: {}
