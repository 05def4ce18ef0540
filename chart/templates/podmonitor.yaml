{{- if .Values.podMonitor.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "etcd-probe.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- merge (include "etcd-probe.labels" . | fromYaml) .Values.podMonitor.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "etcd-probe.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      scrapeTimeout: 10s
      {{- with .Values.listener.secretName }}
      scheme: https
      tlsConfig:
        ca:
          secret: {name: {{ quote . }}, key: ca.crt}
        serverName: etcd-probe
      {{- if $.Values.listener.basicAuth }}
      basicAuth:
        username: {name: {{ quote . }}, key: username}
        password: {name: {{ quote . }}, key: password}
      {{- end }}
      {{- end }}
      relabelings:
        # The rules select these two labels.
        # The job's name must not contain "etcd", or etcd's own alerts take the sidecar for a member.
        - targetLabel: job
          replacement: control-plane-probe
        - targetLabel: namespace
          replacement: {{ quote .Release.Namespace }}
        - sourceLabels: [__meta_kubernetes_pod_node_name]
          targetLabel: node
        # A new pod continues the series of the pod that it replaces.
        - action: labeldrop
          regex: pod
{{- end }}
