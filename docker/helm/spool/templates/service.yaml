apiVersion: v1
kind: Service
metadata:
  name: {{ include "spool.name" . | quote }}
  labels: {{- include "spool.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- include "spool.textMap" . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.service.type }}
  type: {{ . }}
  {{- end }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
  selector: {{- include "spool.replicaLabels" . | nindent 4 }}
