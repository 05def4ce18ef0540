{{- if .Values.prometheusRule.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "etcd-probe.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- merge (include "etcd-probe.labels" . | fromYaml) .Values.prometheusRule.labels | toYaml | nindent 4 }}
spec:
  groups:
    {{- $scheme := empty .Values.listener.secretName | ternary "http://" "https://" }}
    {{- $job := `job="control-plane-probe"` }}
    {{- $ours := printf "%s, namespace=%q" $job .Release.Namespace }}
    {{- (.Files.Get "files/alerts.rules.yml" | replace "http://" $scheme | replace "-n kube-system" (print "-n " .Release.Namespace) | replace $job $ours | fromYaml).groups | toYaml | nindent 4 }}
    {{- if .Values.prometheusRule.test }}
    {{- (.Files.Get "files/test.rules.yml" | replace $job $ours | fromYaml).groups | toYaml | nindent 4 }}
    {{- end }}
{{- end }}
