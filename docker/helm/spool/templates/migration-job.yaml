apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "spool.name" . }}-migrate
  labels: {{- include "spool.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: {{ include "spool.text" .Values.migrations.backoffLimit }}
  activeDeadlineSeconds: {{ include "spool.text" .Values.migrations.activeDeadlineSeconds }}
  template:
    metadata:
      {{- include "spool.podMetadata" (dict "root" . "component" "migration" "overrides" .Values.migrations) | nindent 6 }}
    spec:
      restartPolicy: Never
      {{- include "spool.pod" . | nindent 6 }}
      {{- with include "spool.migrationAccountName" . }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      {{- /* Rules about other pods are meant for the replicas, and could leave no node for the job. */}}
      {{- with (.Values.affinity).nodeAffinity }}
      affinity:
        nodeAffinity: {{- toYaml . | nindent 10 }}
      {{- end }}
      containers:
        - name: migrate
          {{- include "spool.container" . | nindent 10 }}
          command: [node, apps/api/dist/migrate.js, up]
          {{- with include "spool.env" (dict "root" . "settings" dict) }}
          env: {{- trim . | nindent 12 }}
          {{- end }}
          {{- with include "spool.volumeMounts" . }}
          volumeMounts: {{- trim . | nindent 12 }}
          {{- end }}
      {{- with include "spool.volumes" . }}
      volumes: {{- trim . | nindent 8 }}
      {{- end }}
