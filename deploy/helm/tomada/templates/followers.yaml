{{- if .Values.followers.replicas }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "tomada.name" . }}-follower
  labels: {{- include "tomada.labels" (list . "follower") | nindent 4 }}
spec:
  replicas: {{ .Values.followers.replicas }}
  serviceName: {{ include "tomada.name" . }}-pods
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "tomada.selector" (list . "follower") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "tomada.labels" (list . "follower") | nindent 8 }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "tomada.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: 120
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "tomada.selector" (list . "follower") | nindent 14 }}
      containers:
        - name: follower
          {{- include "tomada.container" . | nindent 10 }}
          args:
            - node
            - --data=/data/follower
            - --follow=http://{{ include "tomada.name" . }}:8080
            {{- range .Values.followers.sources }}
            - {{ printf "--follow=%s" . | quote }}
            {{- end }}
            - --listen=0.0.0.0:8090
            - --metrics=0.0.0.0:9465
            - --log-format=json
            {{- if .Values.followers.tokenSecret }}
            - --token-file=/secrets/reader-token
            {{- end }}
            {{- range .Values.followers.extraArgs }}
            - {{ quote . }}
            {{- end }}
          ports:
            - { name: http, containerPort: 8090 }
            - { name: metrics, containerPort: 9465 }
          {{- include "tomada.probes" "/readyz" | nindent 10 }}
          resources: {{ toJson .Values.followers.resources }}
          volumeMounts: {{- include "tomada.mounts" . | nindent 12 }}
      volumes: {{- include "tomada.volumes" (dict "reader-token" .Values.followers.tokenSecret) | nindent 8 }}
  volumeClaimTemplates: {{- include "tomada.claim" (list . .Values.followers.size) | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "tomada.name" . }}-follower
  labels: {{- include "tomada.labels" (list . "follower") | nindent 4 }}
spec:
  selector: {{- include "tomada.selector" (list . "follower") | nindent 4 }}
  ports:
    - { name: http, port: 8080, targetPort: http }
{{- end }}
