{{- $host := (.Values.ingress).host }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tomada.name" . }}
  labels: {{- include "tomada.labels" (list . "node") | nindent 4 }}
  annotations: {{ toJson ((.Values.service).annotations | default dict) }}
spec:
  {{- if $host }}
  # The node needs its peers to become ready, and they connect through the Ingress.
  publishNotReadyAddresses: true
  {{- end }}
  selector: {{- include "tomada.selector" (list . "node") | nindent 4 }}
  ports:
    - { name: http, port: 8080 }
    {{- if .Values.control.enabled }}
    - { name: control, port: 8081 }
    {{- end }}
    {{- if .Values.ocpi.enabled }}
    - { name: ocpi, port: 8480 }
    {{- end }}
{{- if or (not $host) .Values.settings.advertise (ne .Values.peerService.type "ClusterIP") }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tomada.name" . }}-peer
  labels: {{- include "tomada.labels" (list . "node") | nindent 4 }}
  annotations: {{ toJson .Values.peerService.annotations }}
spec:
  type: {{ .Values.peerService.type }}
  # The node needs its peers to become ready.
  publishNotReadyAddresses: true
  selector: {{- include "tomada.selector" (list . "node") | nindent 4 }}
  ports:
    - { name: peer, port: 7400 }
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tomada.name" . }}-pods
  labels: {{- include "tomada.labels" (list . "pods") | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: tomada
    app.kubernetes.io/instance: {{ quote .Release.Name }}
  ports:
    - { name: metrics, port: 9464, targetPort: metrics }
{{- $wanted := or (not $host) (ne .Values.deviceService.type "ClusterIP") }}
{{- if or .Values.ocpp.enabled (and $wanted (not .Values.externalBroker.address)) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tomada.name" . }}-devices
  labels: {{- include "tomada.labels" (list . "node") | nindent 4 }}
  annotations: {{ toJson .Values.deviceService.annotations }}
spec:
  type: {{ .Values.deviceService.type }}
  {{- if ne .Values.deviceService.type "ClusterIP" }}
  # The limits on logins apply to each device's own address.
  externalTrafficPolicy: Local
  {{- end }}
  selector: {{- include "tomada.selector" (list . "node") | nindent 4 }}
  ports:
    {{- if not .Values.externalBroker.address }}
    - { name: mqtts, port: 8883 }
    {{- end }}
    {{- if .Values.ocpp.enabled }}
    - { name: ocpp, port: 9000 }
    {{- end }}
{{- end }}
