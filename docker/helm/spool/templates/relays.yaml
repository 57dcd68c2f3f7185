{{- $port := 9464 -}}
{{- range $key, $relay := .Values.relays }}
{{- if not (kindIs "invalid" $relay) }}
{{- $component := printf "relay-%s" $key }}
{{- $name := printf "%s-%s" (include "spool.name" $) $component }}
{{- if gt (len $name) 63 }}
  {{- fail (printf "The name %s has more than 63 characters: shorten relays.%s, or set fullnameOverride" $name $key) }}
{{- end }}
{{- $_ := required (printf "relays.%s needs existingSecret, a secret with SPOOL_OUTBOX_DATABASE_URL and SPOOL_API_KEY" $key) $relay.existingSecret }}
{{- $labels := set (include "spool.labels" $ | fromYaml) "app.kubernetes.io/component" $component }}
{{- /* A relay reads another database than Spool, so it gets none of Spool's secrets, volumes and sidecars. */}}
{{- $values := pick $.Values "image" "imagePullSecrets" "podSecurityContext" "securityContext" "nodeSelector" "tolerations" "extraCaCerts" }}
{{- $_ := set $values "databaseTls" dict }}
{{- $_ := set $values "resources" (dict "requests" (dict "cpu" "100m" "memory" "128Mi") "limits" (dict "memory" "512Mi")) }}
{{- range $member, $value := $relay }}
  {{- $_ := set $values $member $value }}
{{- end }}
{{- $own := dict "Values" $values }}
{{- $settings := dict "SPOOL_URL" (printf "http://%s:%s" (include "spool.name" $) (include "spool.text" $.Values.service.port)) }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ quote $name }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  replicas: {{ include "spool.text" $relay.replicas | default 1 }}
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels: {{- toYaml $labels | nindent 6 }}
  template:
    metadata:
      {{- include "spool.podMetadata" (dict "root" $ "component" $component "overrides" $relay) | nindent 6 }}
    spec:
      {{- include "spool.pod" $own | nindent 6 }}
      {{- with ($relay.serviceAccount).name }}
      serviceAccountName: {{ include "spool.text" . | quote }}
      {{- end }}
      {{- with ($.Values.affinity).nodeAffinity }}
      affinity:
        nodeAffinity: {{- toYaml . | nindent 10 }}
      {{- end }}
      containers:
        - name: relay
          {{- include "spool.container" $own | nindent 10 }}
          args:
            {{- range concat (list "spool" "relay" "--host" "0.0.0.0" "--port" $port) ($relay.extraArgs | default list) }}
            - {{ include "spool.text" . | toJson }}
            {{- end }}
          ports:
            - name: monitor
              containerPort: {{ $port }}
          env:
            {{- include "spool.env" (dict "root" $own "settings" $settings) | trim | nindent 12 }}
          readinessProbe:
            httpGet:
              path: /health/ready
              port: monitor
            periodSeconds: 5
            timeoutSeconds: 3
          livenessProbe:
            httpGet:
              path: /health/live
              port: monitor
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          {{- with include "spool.volumeMounts" $own }}
          volumeMounts: {{- trim . | nindent 12 }}
          {{- end }}
      {{- with include "spool.volumes" $own }}
      volumes: {{- trim . | nindent 8 }}
      {{- end }}
{{- if $.Values.networkPolicy.enabled }}
---
# The chart's main policy also selects these pods, and lets them out to DNS.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ quote $name }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- toYaml $labels | nindent 6 }}
  policyTypes: [Ingress, Egress]
  {{- with $.Values.networkPolicy.monitoringNamespace }}
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: {{ include "spool.text" . | quote }}
      ports:
        - port: {{ $port }}
  {{- end }}
  egress:
    - to:
        - podSelector:
            matchLabels: {{- include "spool.replicaLabels" $ | nindent 14 }}
      ports:
        - port: 3000
    - ports:
        {{- range compact (list $relay.databasePort) | default (list 3306 5432) }}
        - port: {{ . }}
        {{- end }}
{{- end }}
{{- if $.Values.serviceMonitor.enabled }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ quote $name }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  clusterIP: None
  ports:
    # With a port called http, the monitor of the replicas would count a relay as a replica.
    - name: monitor
      port: {{ $port }}
  selector: {{- toYaml $labels | nindent 4 }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ quote $name }}
  labels:
    {{- toYaml $labels | nindent 4 }}
    {{- with $.Values.serviceMonitor.labels }}
    {{- include "spool.textMap" . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels: {{- toYaml $labels | nindent 6 }}
  endpoints:
    - port: monitor
      path: /metrics
{{- end }}
{{- end }}
{{- end }}
