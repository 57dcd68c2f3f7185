{{- $replicas := ternary .Values.autoscaling.minReplicas .Values.replicas (not (empty .Values.autoscaling.enabled)) -}}
{{- $leavingOne := max 0 (min 2 (sub (int64 $replicas) 1)) -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "spool.name" . | quote }}
  labels: {{- include "spool.labels" . | nindent 4 }}
spec:
  minAvailable: {{ include "spool.text" (.Values.disruptionBudget).minAvailable | default $leavingOne }}
  {{- if semverCompare ">=1.27-0" .Capabilities.KubeVersion.Version }}
  # No pod is ready while the database is down. That must not block a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  {{- end }}
  selector:
    matchLabels: {{- include "spool.replicaLabels" . | nindent 6 }}
