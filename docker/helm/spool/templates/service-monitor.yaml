{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "spool.name" . | quote }}
  labels:
    {{- include "spool.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- include "spool.textMap" . | nindent 4 }}
    {{- end }}
spec:
  # The alerts and the dashboard select job="spool". Without this, the job has the name of the service.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels: {{- include "spool.labels" . | nindent 6 }}
  endpoints:
    - port: http
      path: /metrics
      authorization:
        credentials:
          name: {{ include "spool.text" .Values.serviceMonitor.keySecret | quote }}
          key: {{ include "spool.text" .Values.serviceMonitor.keyName | quote }}
{{- end }}
