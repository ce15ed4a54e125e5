{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "tomada.name" . }}
  labels: {{- include "tomada.labels" (list . "pods") | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: tomada
      app.kubernetes.io/instance: {{ quote .Release.Name }}
  policyTypes: [Ingress]
  ingress:
    # Peers, the public APIs of the node and of followers, MQTT over TLS, and OCPP.
    - ports: [{ port: 7400 }, { port: 8080 }, { port: 8090 }, { port: 8883 }, { port: 9000 }]
    # The control API, OCPI, and the metrics of the node and of followers.
    - ports: [{ port: 8081 }, { port: 8480 }, { port: 9464 }, { port: 9465 }]
      from: {{ toJson .Values.networkPolicy.privateFrom }}
{{- end }}
