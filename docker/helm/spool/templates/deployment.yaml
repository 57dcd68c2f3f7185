{{- $stopMs := add (int64 .Values.drainDelayMs) (int64 (.Values.shutdownTimeoutMs | default 15000)) -}}
{{- $graceSeconds := include "spool.text" .Values.terminationGracePeriodSeconds | default (max 30 (add 10 (div $stopMs 1000))) -}}
{{- $settings := dict
  "SPOOL_MIGRATIONS" "manual"
  "SPOOL_PUBLIC_URL" .Values.publicUrl
  "SPOOL_TRUSTED_PROXIES" .Values.trustedProxies
  "SPOOL_PUSH_ALLOW" .Values.pushAllow
  "SPOOL_DRAIN_DELAY_MS" .Values.drainDelayMs
  "SPOOL_SHUTDOWN_TIMEOUT_MS" .Values.shutdownTimeoutMs
  "SPOOL_DATABASE_POOL_SIZE" .Values.databasePoolSize
-}}
{{- $overNodes := dict "maxSkew" 1 "topologyKey" "kubernetes.io/hostname" "whenUnsatisfiable" "ScheduleAnyway" -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "spool.name" . | quote }}
  labels: {{- include "spool.labels" . | nindent 4 }}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels: {{- include "spool.replicaLabels" . | nindent 6 }}
  template:
    metadata:
      {{- include "spool.podMetadata" (dict "root" . "component" "replica" "overrides" dict) | nindent 6 }}
    spec:
      {{- include "spool.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: {{ $graceSeconds }}
      {{- with include "spool.serviceAccountName" . }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        {{- range .Values.topologySpreadConstraints | default (list $overNodes) }}
        {{- toYaml (list .) | nindent 8 }}
          {{- /* A constraint without a selector counts no pod, and so spreads nothing. */}}
          {{- if not (hasKey . "labelSelector") }}
          labelSelector:
            matchLabels: {{- include "spool.replicaLabels" $ | nindent 14 }}
          {{- end }}
        {{- end }}
      containers:
        - name: spool
          {{- include "spool.container" . | nindent 10 }}
          ports:
            - name: http
              containerPort: 3000
          env:
            {{- include "spool.env" (dict "root" . "settings" $settings) | trim | nindent 12 }}
          startupProbe:
            httpGet:
              path: /health/live
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 60
          readinessProbe:
            httpGet:
              path: /health/ready
              port: http
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 1
          livenessProbe:
            httpGet:
              path: /health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          volumeMounts:
            - name: data
              mountPath: /var/lib/spool
            {{- with include "spool.volumeMounts" . }}
            {{- trim . | nindent 12 }}
            {{- end }}
        {{- with .Values.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        - name: data
          emptyDir: {}
        {{- with include "spool.volumes" . }}
        {{- trim . | nindent 8 }}
        {{- end }}
