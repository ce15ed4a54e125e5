{{- if .Values.maintenance.args }}
apiVersion: batch/v1
kind: Job
metadata:
  # The name follows the command, so a repeated upgrade does not run it again.
  name: {{ include "tomada.name" . }}-run-{{ toJson .Values.maintenance.args | sha256sum | trunc 8 }}
  labels: {{- include "tomada.labels" (list . "maintenance") | nindent 4 }}
spec:
  backoffLimit: 0
  template:
    metadata:
      labels: {{- include "tomada.selector" (list . "maintenance") | nindent 8 }}
    spec:
      {{- include "tomada.pod" . | nindent 6 }}
      affinity: {{ toJson .Values.affinity }}
      restartPolicy: Never
      containers:
        - name: maintenance
          {{- include "tomada.container" . | nindent 10 }}
          args: {{ toJson .Values.maintenance.args }}
          env: {{- include "tomada.env" . | trim | nindent 12 }}
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            {{- include "tomada.mounts" . | nindent 12 }}
            {{- if .Values.backup.claim }}
            - { name: backups, mountPath: /backups, readOnly: true }
            {{- end }}
      volumes: {{- include "tomada.jobVolumes" . | nindent 8 }}
{{- end }}
