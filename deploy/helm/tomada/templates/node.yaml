{{- if not (or .Values.backup.ship .Values.backup.enabled .Values.backup.declined) }}
{{- fail "No backup is set, so the volume would hold the only copy of your company's keys. Set backup.ship, backup.claim and backup.passphraseSecret. To run without backups, set backup.declined." }}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "tomada.name" . }}
  labels: {{- include "tomada.labels" (list . "node") | nindent 4 }}
spec:
  # A company has one voting key, so there is never a second replica.
  replicas: {{ ternary 0 1 .Values.maintenance.stopped }}
  serviceName: {{ include "tomada.name" . }}-pods
  # With the default policy, a pod that is not ready blocks the update that would repair it.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "tomada.selector" (list . "node") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "tomada.labels" (list . "node") | nindent 8 }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "tomada.pod" . | nindent 6 }}
      affinity: {{ toJson .Values.affinity }}
      terminationGracePeriodSeconds: 120
      containers:
        - name: node
          {{- include "tomada.container" . | nindent 10 }}
          args: [node, --data=/data/node]
          env: {{- include "tomada.env" . | trim | nindent 12 }}
          ports:
            - { name: peer, containerPort: 7400 }
            - { name: http, containerPort: 8080 }
            - { name: metrics, containerPort: 9464 }
          # /readyz would take the node out of its Services whenever other members fail.
          {{- include "tomada.probes" "/activez" | nindent 10 }}
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            {{- include "tomada.mounts" . | nindent 12 }}
            {{- if include "tomada.ships" . }}
            - { name: backups, mountPath: /backups }
            {{- end }}
      {{- $files := dict "broker-password" .Values.externalBroker.passwordSecret }}
      {{- $_ := set $files "broker-ca.pem" .Values.externalBroker.authoritySecret }}
      {{- $_ := set $files "postgres-password" .Values.postgres.passwordSecret }}
      {{- $_ := set $files "postgres-ca.pem" .Values.postgres.authoritySecret }}
      {{- $_ := set $files "backup-passphrase" .Values.backup.passphraseSecret }}
      volumes:
        {{- include "tomada.volumes" $files | nindent 8 }}
        {{- if include "tomada.ships" . }}
        - name: backups
          persistentVolumeClaim: { claimName: {{ quote .Values.backup.claim }} }
        {{- end }}
  volumeClaimTemplates: {{- include "tomada.claim" (list . .Values.persistence.size) | nindent 4 }}
