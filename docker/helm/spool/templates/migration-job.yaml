apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migrate
  labels: {{- include "spool.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: {{ include "spool.text" .Values.migrations.backoffLimit }}
  activeDeadlineSeconds: {{ include "spool.text" .Values.migrations.activeDeadlineSeconds }}
  template:
    metadata:
      labels:
        {{- include "spool.labels" . | nindent 8 }}
        app.kubernetes.io/component: migration
      {{- with .Values.migrations.podAnnotations }}
      annotations:
        {{- range $name, $value := . }}
        {{ $name }}: {{ include "spool.text" $value | quote }}
        {{- end }}
      {{- end }}
    spec:
      restartPolicy: Never
      {{- include "spool.pod" . | nindent 6 }}
      containers:
        - name: migrate
          {{- include "spool.container" . | nindent 10 }}
          command: [node, apps/api/dist/migrate.js, up]
          {{- with include "spool.databaseTlsEnv" . }}
          env: {{- trim . | nindent 12 }}
          {{- end }}
      {{- if .Values.databaseTls.secret }}
          volumeMounts: {{- include "spool.databaseTlsMount" . | nindent 12 }}
      volumes: {{- include "spool.databaseTlsVolume" . | nindent 8 }}
      {{- end }}
