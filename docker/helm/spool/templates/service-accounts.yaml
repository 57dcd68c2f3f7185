{{- if (.Values.serviceAccount).create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "spool.serviceAccountName" . | quote }}
  labels: {{- include "spool.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{- include "spool.textMap" . | nindent 4 }}
  {{- end }}
---
# The migration runs before Helm creates the account above. That account cannot be a hook itself: each upgrade would
# replace it, and so invalidate the tokens of the running pods.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "spool.migrationAccountName" . | quote }}
  labels: {{- include "spool.labels" . | nindent 4 }}
  {{- $hook := dict
    "helm.sh/hook" "pre-install,pre-upgrade"
    "helm.sh/hook-weight" "-1"
    "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded"
  }}
  annotations: {{- include "spool.textMap" (merge $hook (.Values.serviceAccount.annotations | default dict)) | nindent 4 }}
{{- end }}
