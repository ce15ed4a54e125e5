{{- /* The node's pod never creates keys, so an empty volume cannot become a new company. */}}
{{- $isFirst := and .Release.IsInstall (not .Values.maintenance.stopped) }}
{{- if dig "createKeys" $isFirst .Values.company }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "tomada.name" . }}-init-{{ .Release.Revision }}
  labels: {{- include "tomada.labels" (list . "init") | nindent 4 }}
spec:
  template:
    metadata:
      labels: {{- include "tomada.selector" (list . "init") | nindent 8 }}
    spec:
      {{- include "tomada.pod" . | nindent 6 }}
      restartPolicy: Never
      # The volume can be shared only on the node's own machine.
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "tomada.selector" (list . "node") | nindent 18 }}
      containers:
        - name: init
          {{- include "tomada.container" . | nindent 10 }}
          args:
            - init
            - --if-missing
            - --data=/data/node
            - --company={{ .Values.company.id }}
            - {{ printf "--name=%s" .Values.company.name | quote }}
            - {{ printf "--network=%s" .Values.network.name | quote }}
            - --founders={{ .Values.network.founders }}
            - --code=$(INVITATION_CODE)
            - --interface=none
            - --peer=0.0.0.0:7400
            - --http=0.0.0.0:8080
          env:
            - name: INVITATION_CODE
              valueFrom: { secretKeyRef: {{ toJson .Values.network.codeSecret }} }
          resources: {{ toJson .Values.backup.resources }}
          volumeMounts: {{- include "tomada.mounts" . | nindent 12 }}
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: data-{{ include "tomada.name" . }}-0 }
        {{- include "tomada.volumes" dict | nindent 8 }}
{{- end }}
