{{/* The start of every name. It leaves room for suffixes within Kubernetes' limits. */}}
{{- define "tomada.name" -}}
{{ .Release.Name | trunc 40 | trimSuffix "-" }}
{{- end }}

{{/* The labels that select one component. It takes (list $ "component"). */}}
{{- define "tomada.selector" -}}
app.kubernetes.io/name: tomada
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "tomada.labels" -}}
{{ include "tomada.selector" . }}
app.kubernetes.io/version: {{ (first .).Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ (first .).Release.Service }}
{{- end }}

{{- define "tomada.pod" -}}
automountServiceAccountToken: false
{{- /* A Service named tomada-peer would otherwise set TOMADA_PEER_* variables. */}}
enableServiceLinks: false
{{- /* A crashed program can hang if it is process 1. */}}
shareProcessNamespace: true
{{- $fixed := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" }}
{{- $_ := set $fixed "seccompProfile" (dict "type" "RuntimeDefault") }}
securityContext: {{ merge (deepCopy .Values.podSecurityContext) $fixed | toJson }}
imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
{{- end }}

{{- define "tomada.container" -}}
{{- $image := .Values.image -}}
image: {{ printf "%s:%s" $image.repository ($image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ $image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: { drop: [ALL] }
{{- end }}

{{- define "tomada.mounts" -}}
- { name: data, mountPath: /data }
- { name: secrets, mountPath: /secrets, readOnly: true }
- { name: tmp, mountPath: /tmp }
{{- end }}

{{/* The volumes besides the data. It takes a map from file names to Secret references. */}}
{{- define "tomada.volumes" -}}
{{- $sources := list }}
{{- range $path, $secret := . }}
{{- if $secret }}
{{- $items := list (dict "key" $secret.key "path" $path) }}
{{- $sources = append $sources (dict "secret" (dict "name" $secret.name "items" $items)) }}
{{- end }}
{{- end -}}
- name: secrets
  projected: { defaultMode: 288, sources: {{ toJson $sources }} } # 0440
- name: tmp
  emptyDir: {}
{{- end }}

{{/* Not empty if the node itself writes to the backup claim. */}}
{{- define "tomada.ships" -}}
{{- if .Values.backup.ship }}true{{ end }}
{{- end }}

{{/* The volumes of a Job that works on the node's data. */}}
{{- define "tomada.jobVolumes" -}}
- name: data
  persistentVolumeClaim: { claimName: data-{{ include "tomada.name" . }}-0 }
{{- with .Values.backup.claim }}
- name: backups
  persistentVolumeClaim: { claimName: {{ quote . }} }
{{- end }}
{{ include "tomada.volumes" (dict "backup-passphrase" .Values.backup.passphraseSecret) }}
{{- end }}

{{/* The claim of each pod of a StatefulSet. It takes (list $ size). */}}
{{- define "tomada.claim" -}}
- metadata: { name: data }
  spec:
    accessModes: [ReadWriteOnce]
    {{- with (first .).Values.persistence.storageClass }}
    storageClassName: {{ quote . }}
    {{- end }}
    resources: { requests: { storage: {{ last . }} } }
{{- end }}

{{/* It takes the path of the readiness probe. Loading a large ledger can take minutes. */}}
{{- define "tomada.probes" -}}
startupProbe:
  httpGet: { path: /livez, port: metrics }
  periodSeconds: 5
  timeoutSeconds: 5
  failureThreshold: 720
livenessProbe:
  httpGet: { path: /livez, port: metrics }
  periodSeconds: 20
  timeoutSeconds: 10
  failureThreshold: 9
readinessProbe:
  httpGet: { path: {{ . }}, port: metrics }
  periodSeconds: 5
  timeoutSeconds: 5
{{- end }}

{{/*
The node's settings as variables, so that they apply at every start, and also to a restored
tomada.json from another machine.
*/}}
{{- define "tomada.env" -}}
{{- $v := .Values }}
{{- $all := dict "multicast" nil "log" (dict "format" "json") }}
{{- $_ := set $all "peer" (dict "listen" "0.0.0.0:7400") }}
{{- $_ := set $all "http" (dict "listen" "0.0.0.0:8080") }}
{{- $_ := set $all "metrics" (dict "listen" "0.0.0.0:9464") }}
{{- $control := ternary "0.0.0.0:8081" "127.0.0.1:8081" $v.control.enabled }}
{{- $_ := set $all "control" (dict "listen" $control) }}
{{- $_ := set $all "ocpp" (ternary (dict "listen" "0.0.0.0:9000") nil $v.ocpp.enabled) }}
{{- $_ := set $all "ocpi" (ternary (dict "listen" "0.0.0.0:8480") nil $v.ocpi.enabled) }}
{{- $_ := set $all "network" (dict "name" $v.network.name "founders" $v.network.founders "simulated" false) }}
{{- $_ := set $all "mqtt" (dict "mode" "embedded" "listen" "127.0.0.1:1883" "tls" "0.0.0.0:8883") }}
{{- with ($v.ingress).host }}
{{- $_ := set $all "page" (printf "https://%s" .) }}
{{- $_ := set $all "onePort" true }}
{{- end }}
{{- if $v.backup.passphraseSecret }}
{{- $backup := dict "passphraseFile" "/secrets/backup-passphrase" }}
{{- if include "tomada.ships" . }}{{ $_ := set $backup "shipTo" "/backups" }}{{ end }}
{{- $_ := set $all "backup" $backup }}
{{- end }}
{{- with $v.externalBroker }}
{{- if .address }}
{{- $broker := dict "address" .address "user" .user "passwordFile" "/secrets/broker-password" }}
{{- if .authoritySecret }}{{ $_ := set $broker "authority" "/secrets/broker-ca.pem" }}{{ end }}
{{- $_ := set $all "mqtt" (dict "mode" "external" "external" $broker) }}
{{- end }}
{{- end }}
{{- with $v.postgres }}
{{- if .url }}
{{- $postgres := dict "url" .url }}
{{- if .passwordSecret }}{{ $_ := set $postgres "passwordFile" "/secrets/postgres-password" }}{{ end }}
{{- $_ := set $all "postgres" $postgres }}
{{- end }}
{{- end }}
{{- range $name, $value := mergeOverwrite $all (deepCopy $v.settings) }}
- name: TOMADA_{{ snakecase $name | upper }}
  value: {{ ternary $value (toJson $value) (kindIs "string" $value) | quote }}
{{- end }}
- name: TOMADA_NETWORK_CODE
  valueFrom: { secretKeyRef: {{ toJson $v.network.codeSecret }} }
{{- range $v.extraEnv }}
- {{ toJson . }}
{{- end }}
{{- end }}
