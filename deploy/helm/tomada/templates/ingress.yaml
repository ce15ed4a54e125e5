{{- if (.Values.ingress).host }}
{{- if not .Values.settings.trustedProxies }}
{{- fail "Set settings.trustedProxies to the addresses of your Ingress controller. Otherwise all clients share the limits of one address." }}
{{- end }}
{{- $name := include "tomada.name" . }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{- include "tomada.labels" (list . "node") | nindent 4 }}
{{- with .Values.ingress }}
  annotations: {{ toJson .annotations }}
spec:
  {{- with .className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ quote .host }}]
      secretName: {{ .tlsSecret | default (printf "%s-tls" $name) | quote }}
  rules:
    - host: {{ quote .host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: { service: { name: {{ $name }}, port: { name: http } } }
{{- end }}
{{- end }}
