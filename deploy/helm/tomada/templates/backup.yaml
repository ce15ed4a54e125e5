{{- if .Values.backup.enabled }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "tomada.name" . }}-backup
  labels: {{- include "tomada.labels" (list . "backup") | nindent 4 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  suspend: {{ .Values.maintenance.stopped }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: {{ int64 .Values.backup.deadlineSeconds }}
      template:
        metadata:
          labels: {{- include "tomada.labels" (list . "backup") | nindent 12 }}
        spec:
          {{- include "tomada.pod" . | nindent 10 }}
          restartPolicy: Never
          # The volume and SQLite's locks can be shared only on the node's own machine.
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels: {{- include "tomada.selector" (list . "node") | nindent 22 }}
          containers:
            - name: backup
              {{- include "tomada.container" . | nindent 14 }}
              args:
                - backup
                - --data=/data/node
                - --out=/backups/{{ .Values.company.id }}.backup
                - --keep={{ .Values.backup.keep }}
                - --passphrase-file=/secrets/backup-passphrase
              env: {{- include "tomada.env" . | trim | nindent 16 }}
              resources: {{ toJson .Values.backup.resources }}
              volumeMounts:
                {{- include "tomada.mounts" . | nindent 16 }}
                - { name: backups, mountPath: /backups }
          volumes: {{- include "tomada.jobVolumes" . | nindent 12 }}
{{- end }}
