{{/* A value as text. Helm reads every number of a file as a float, and would print a large one as 1e+06. */}}
{{- define "spool.text" -}}
{{- if and (kindIs "float64" .) (eq (toString .) (toString (float64 (int64 .)))) -}}
{{ int64 . }}
{{- else if kindIs "slice" . -}}
{{ join "," . }}
{{- else if not (kindIs "invalid" .) -}}
{{ . }}
{{- end -}}
{{- end -}}

{{- define "spool.labels" -}}
app.kubernetes.io/name: spool
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "spool.replicaLabels" -}}
{{ include "spool.labels" . }}
app.kubernetes.io/component: replica
{{- end -}}

{{/* The members that the pods of replicas and migrations share. */}}
{{- define "spool.pod" -}}
automountServiceAccountToken: false
# The variables of a service called spool would look like settings.
enableServiceLinks: false
{{- with .Values.imagePullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ if kindIs "map" . }}{{ .name | quote }}{{ else }}{{ quote . }}{{ end }}
  {{- end }}
{{- end }}
securityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  seccompProfile:
    type: RuntimeDefault
{{- end -}}

{{/* The members that their containers share. */}}
{{- define "spool.container" -}}
image: "{{ .Values.image.repository }}:{{ include "spool.text" .Values.image.tag }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
envFrom:
  - secretRef:
      name: {{ include "spool.text" .Values.existingSecret | quote }}
{{- with .Values.resources }}
resources: {{- toYaml . | nindent 2 }}
{{- end }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end -}}

{{/* Entries of `env` for the settings that have a value. Any entry overrides the secret, an empty one too. */}}
{{- define "spool.env" -}}
{{- range $name, $value := . }}
{{- with include "spool.text" $value }}
- name: {{ $name }}
  value: {{ quote . }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "spool.databaseTlsEnv" -}}
{{- $tls := .Values.databaseTls -}}
{{- /* YAML reads an unquoted `off` as false. */ -}}
{{- $mode := include "spool.text" $tls.mode | replace "false" "off" -}}
{{- $settings := dict "SPOOL_DATABASE_TLS" $mode -}}
{{- /* The mode `required` verifies no certificate, and Spool refuses an authority with it. */ -}}
{{- if and $tls.secret (ne $mode "required") -}}
{{- $_ := set $settings "SPOOL_DATABASE_TLS_CA" "/etc/spool/database-tls/ca.pem" -}}
{{- end -}}
{{- if $tls.clientCertificate -}}
{{- $_ := required "databaseTls.clientCertificate needs databaseTls.secret, which holds the certificate" $tls.secret -}}
{{- $_ := set $settings "SPOOL_DATABASE_TLS_CERT" "/etc/spool/database-tls/client.pem" -}}
{{- $_ := set $settings "SPOOL_DATABASE_TLS_KEY" "/etc/spool/database-tls/client.key" -}}
{{- end -}}
{{- include "spool.env" $settings -}}
{{- end -}}

{{- define "spool.databaseTlsMount" -}}
- name: database-tls
  mountPath: /etc/spool/database-tls
  readOnly: true
{{- end -}}

{{- define "spool.databaseTlsVolume" -}}
- name: database-tls
  secret:
    secretName: {{ include "spool.text" .Values.databaseTls.secret | quote }}
{{- end -}}
