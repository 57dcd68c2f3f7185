{{- $route := .Values.httpRoute | default dict -}}
{{- if $route.enabled }}
{{- $_ := required "httpRoute.enabled needs publicUrl, from which the route takes its host and path" .Values.publicUrl }}
{{- if not $route.parentRefs }}
{{- fail "httpRoute.enabled needs httpRoute.parentRefs, such as [{ name: company, namespace: gateways, sectionName: https }]" }}
{{- end }}
{{- /* A route that names no listener attaches to all of them, and would also serve plain HTTP. */}}
{{- range $route.parentRefs }}
{{- if and (hasPrefix "https:" (lower $.Values.publicUrl)) (not (or .sectionName .port)) }}
{{- fail "Each of httpRoute.parentRefs needs the sectionName or the port of the gateway's HTTPS listener. Otherwise the route also serves plain HTTP" }}
{{- end }}
{{- end }}
{{- $public := include "spool.publicAddress" . | fromJson }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ include "spool.name" . | quote }}
  labels: {{- include "spool.labels" . | nindent 4 }}
  {{- with $route.annotations }}
  annotations: {{- include "spool.textMap" . | nindent 4 }}
  {{- end }}
spec:
  parentRefs: {{- toYaml $route.parentRefs | nindent 4 }}
  hostnames: {{- $route.hostnames | default (list $public.host) | toYaml | nindent 4 }}
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: {{ quote $public.path }}
      backendRefs:
        - name: {{ include "spool.name" . | quote }}
          port: {{ .Values.service.port }}
      {{- with ternary $route.timeout "1h" (kindIs "string" $route.timeout) }}
      timeouts:
        request: {{ quote . }}
      {{- end }}
{{- end }}
