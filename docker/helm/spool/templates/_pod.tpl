{{/* What the pods of the replicas, the migration and the relays share. */}}

{{/* Takes the root, the name of the component, and the values that apply to that component alone. */}}
{{- define "spool.podMetadata" -}}
{{- $own := set (include "spool.labels" .root | fromYaml) "app.kubernetes.io/component" .component -}}
{{- $labels := deepCopy $own -}}
{{- $annotations := dict -}}
{{- range list .root.Values .overrides -}}
  {{- range $name, $value := .podLabels -}}
    {{- if hasKey $own $name -}}
      {{- fail (printf "podLabels cannot set %s, because the chart selects its pods by that label" $name) -}}
    {{- end -}}
    {{- $_ := set $labels $name $value -}}
  {{- end -}}
  {{- range $name, $value := .podAnnotations -}}
    {{- $_ := set $annotations $name $value -}}
  {{- end -}}
{{- end -}}
labels: {{- include "spool.textMap" $labels | nindent 2 }}
{{- with $annotations }}
annotations: {{- include "spool.textMap" . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* Takes the defaults and the given members. An empty text removes a member, because Helm does not always pass a null on. */}}
{{- define "spool.securityContext" -}}
{{- $context := .defaults -}}
{{- range $name, $value := .given -}}
  {{- if not (include "spool.text" $value) -}}
    {{- $_ := unset $context $name -}}
  {{- else if kindIs "map" $value -}}
    {{- $_ := set $context $name (mergeOverwrite (get $context $name | default dict) $value) -}}
  {{- else -}}
    {{- $_ := set $context $name $value -}}
  {{- end -}}
{{- end -}}
securityContext: {{- toYaml $context | nindent 2 }}
{{- end -}}

{{- define "spool.pod" -}}
{{- $security := dict
  "runAsNonRoot" true
  "runAsUser" 1000
  "runAsGroup" 1000
  "fsGroup" 1000
  "seccompProfile" (dict "type" "RuntimeDefault")
-}}
automountServiceAccountToken: {{ (.Values.serviceAccount).automount | default false }}
# The variables of a service called spool would look like settings.
enableServiceLinks: false
{{- with .Values.imagePullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ if kindIs "map" . }}{{ .name | quote }}{{ else }}{{ quote . }}{{ end }}
  {{- end }}
{{- end }}
{{ include "spool.securityContext" (dict "defaults" $security "given" .Values.podSecurityContext) }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- include "spool.textMap" . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.extraInitContainers }}
initContainers: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{- define "spool.container" -}}
{{- $security := dict
  "allowPrivilegeEscalation" false
  "readOnlyRootFilesystem" true
  "capabilities" (dict "drop" (list "ALL"))
-}}
image: "{{ .Values.image.repository }}:{{ include "spool.text" .Values.image.tag }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
envFrom:
  - secretRef:
      name: {{ include "spool.text" .Values.existingSecret | quote }}
  {{- with .Values.extraEnvFrom }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- with .Values.resources }}
resources: {{- toYaml . | nindent 2 }}
{{- end }}
{{ include "spool.securityContext" (dict "defaults" $security "given" .Values.securityContext) }}
{{- end -}}

{{/*
Takes the root and the settings of one component. Any entry of `env` overrides the secret, an empty one too, so a setting
without a value gets none. Nor does one that extraEnv names, because server-side apply refuses a repeated name.
*/}}
{{- define "spool.env" -}}
{{- $values := .root.Values -}}
{{- $shared := include "spool.databaseTlsSettings" .root | fromJson -}}
{{- if or ($values.extraCaCerts).configMap ($values.extraCaCerts).secret -}}
  {{- $_ := set $shared "NODE_EXTRA_CA_CERTS" "/etc/spool/extra-ca/ca.crt" -}}
{{- end -}}
{{- range $settings := list .settings $shared }}
{{- range $values.extraEnv }}
  {{- $_ := unset $settings .name }}
{{- end }}
{{- range $name, $value := $settings }}
{{- with include "spool.text" $value }}
- name: {{ $name }}
  value: {{ quote . }}
{{- end }}
{{- end }}
{{- end }}
{{- range $values.extraEnv }}
- name: {{ quote .name }}
  {{- if .valueFrom }}
  valueFrom: {{- toYaml .valueFrom | nindent 4 }}
  {{- else }}
  value: {{ include "spool.text" .value | toJson }}
  {{- end }}
{{- end }}
{{- end -}}

{{- define "spool.databaseTlsSettings" -}}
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
{{- toJson $settings -}}
{{- end -}}

{{- define "spool.volumeMounts" -}}
{{- if .Values.databaseTls.secret }}
- name: database-tls
  mountPath: /etc/spool/database-tls
  readOnly: true
{{- end }}
{{- if or (.Values.extraCaCerts).configMap (.Values.extraCaCerts).secret }}
- name: extra-ca
  mountPath: /etc/spool/extra-ca
  readOnly: true
{{- end }}
{{- with .Values.extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{- define "spool.volumes" -}}
{{- with .Values.databaseTls.secret }}
- name: database-tls
  secret:
    secretName: {{ include "spool.text" . | quote }}
{{- end }}
{{- $ca := .Values.extraCaCerts | default dict }}
{{- if and $ca.configMap $ca.secret }}
  {{- fail "Set only one of extraCaCerts.configMap and extraCaCerts.secret" }}
{{- else if or $ca.configMap $ca.secret }}
- name: extra-ca
  {{- if $ca.configMap }}
  configMap:
    name: {{ include "spool.text" $ca.configMap | quote }}
  {{- else }}
  secret:
    secretName: {{ include "spool.text" $ca.secret | quote }}
  {{- end }}
    {{- /* A wrong key then stops the pod. Node would only warn of a missing file. */}}
    items:
      - key: {{ include "spool.text" $ca.key | default "ca.crt" | quote }}
        path: ca.crt
{{- end }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end -}}
