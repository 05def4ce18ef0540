{{/* The parts of the sidecar that the DaemonSet, the static pod and the kubeadm patch share. */}}

{{/*
"true" if an init container checks that the emptyDir is on etcd's disk. Only root can look into the data directory, and
an init container in etcd's pod could keep etcd from starting.
*/}}
{{- define "etcd-probe.checksNode" -}}
{{- if and (not .Values.etcd.probeDir) (ne .Values.mode "kubeadm-patch") }}true{{ end -}}
{{- end }}

{{/*
The node's directory for the test writes. If there is none, they go to an emptyDir, and the init container checks that it
is on etcd's file system. etcd's data directory is no place for them: restore and kubeadm join refuse one that is not
empty, and the runtime recreates a mounted directory that was moved away. Only in etcd's own pod is that harmless, because
the sidecar stops with etcd.
*/}}
{{- define "etcd-probe.probeDir" -}}
{{- $etcd := include "etcd-probe.etcd" . | fromYaml -}}
{{- if $etcd.probeDir }}{{ $etcd.probeDir }}
{{- else if eq .Values.mode "kubeadm-patch" }}{{ $etcd.dataDir }}
{{- end -}}
{{- end }}

{{/*
The mount path of the volume for the history and the limits of protection. It is empty if there is nothing to keep, or if
the volume for the test writes is the same directory.
*/}}
{{- define "etcd-probe.stateMount" -}}
{{- $path := .Values.stateDir | default (include "etcd-probe.protection" . | empty | ternary "" "/state") -}}
{{- if ne $path (include "etcd-probe.probeDir" .) }}{{ $path }}{{ end -}}
{{- end }}

{{- define "etcd-probe.sidecar" -}}
{{- $etcd := include "etcd-probe.etcd" . | fromYaml -}}
{{- $probeDir := include "etcd-probe.probeDir" . -}}
{{- $listener := .Values.listener -}}
{{- $settings := deepCopy ($etcd.settings | default dict) -}}
{{- range $name, $value := .Values.settings }}{{ $_ := set $settings $name $value }}{{ end -}}
{{- $access := dict -}}
{{- if $etcd.tls.secretName -}}
  {{- $access = dict "cacert" "/etc/etcd-probe/etcd/ca.crt" "cert" "/etc/etcd-probe/etcd/tls.crt" "key" "/etc/etcd-probe/etcd/tls.key" -}}
{{- else if $etcd.tls.caFile -}}
  {{- $access = dict "cacert" $etcd.tls.caFile "cert" $etcd.tls.certFile "key" $etcd.tls.keyFile -}}
{{- end -}}
{{- $_ := set $access "endpoints" $etcd.endpoint -}}
name: etcd-probe
{{ include "etcd-probe.image" . }}
args:
  - sidecar
  {{- include "etcd-probe.options" $access | trim | nindent 2 }}
  - --probe-dir={{ $probeDir | default "/probe" }}
  - --history={{ with .Values.stateDir }}{{ . }}/history{{ else }}off{{ end }}
  - --listen={{ if $listener.nodeAddressOnly }}[$(HOST_IP)]{{ end }}:{{ $listener.port }}
  {{- if $listener.secretName }}
  - --web-config=/etc/etcd-probe/listener/web.yml
  {{- end }}
  {{- if include "etcd-probe.protection" . }}
  - --protect={{ include "etcd-probe.protection" . }}
  - --state-dir={{ .Values.stateDir | default "/state" }}
  {{- end }}
  {{- with $settings }}{{ include "etcd-probe.options" . | trim | nindent 2 }}{{ end }}
env:
  # For `kubectl exec POD -- etcd-probe check`, and for steps that name the right pod.
  - {name: SIDECAR_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
  - {name: SIDECAR_POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
  - {name: SIDECAR_NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
  {{- range $name, $value := $access }}
  - {name: ETCDCTL_{{ upper $name }}, value: {{ quote $value }}}
  {{- end }}
{{- if $listener.nodeAddressOnly }}
  - name: HOST_IP
    valueFrom:
      fieldRef: {fieldPath: status.hostIP}
{{- end }}
{{- if eq .Values.mode "daemonset" }}
ports:
  - {name: metrics, containerPort: {{ $listener.port }}}
{{- else }}
# No port is declared, because the kubelet would reject the whole pod while another pod declares the same port.
{{- end }}
{{- include "etcd-probe.probes" . }}
resources:
  {{- toYaml .Values.resources | nindent 2 }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  {{- if eq .Values.mode "kubeadm-patch" }}
  {{- pick (include "etcd-probe.podSecurity" . | fromYaml) "runAsUser" "runAsGroup" "seLinuxOptions" | toYaml | nindent 2 }}
  {{- end }}
  {{- include "etcd-probe.confined" . | nindent 2 }}
  {{- if .Values.attribution.enabled }}
    # Reading /proc/PID/io and /proc/PID/fd needs SYS_PTRACE, and for another user's process also DAC_READ_SEARCH.
    add: [SYS_PTRACE, DAC_READ_SEARCH]
  {{- if semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version }}
  appArmorProfile: {type: Unconfined}
  {{- end }}
  {{- end }}
volumeMounts:
  {{- if $etcd.tls.secretName }}
  - {name: etcd-client, mountPath: /etc/etcd-probe/etcd, readOnly: true}
  {{- else if $etcd.tls.caFile }}
  - {name: etcd-ca, mountPath: {{ $etcd.tls.caFile }}, readOnly: true}
  - {name: etcd-client-cert, mountPath: {{ $etcd.tls.certFile }}, readOnly: true}
  - {name: etcd-client-key, mountPath: {{ $etcd.tls.keyFile }}, readOnly: true}
  {{- end }}
  - {name: probe-dir, mountPath: {{ $probeDir | default "/probe" }}}
  {{- if $listener.secretName }}
  - {name: listener, mountPath: /etc/etcd-probe/listener, readOnly: true}
  {{- end }}
  {{- with include "etcd-probe.stateMount" . }}
  - {name: probe-state, mountPath: {{ . }}}
  {{- end }}
  {{- if .Values.dmStatus }}
  - {name: dm-status, mountPath: /run/etcd-probe-dm-status, readOnly: true}
  {{- end }}
  {{- if .Values.attribution.cgroups }}
  - name: cgroups
    mountPath: /host/sys/fs/cgroup
    readOnly: true
    {{- if semverCompare ">=1.31.0-0" .Capabilities.KubeVersion.Version }}
    recursiveReadOnly: IfPossible
    {{- end }}
  - {name: container-names, mountPath: /var/log/containers, readOnly: true}
  {{- end }}
  - {name: probe-tmp, mountPath: /tmp}
{{- end }}

{{- define "etcd-probe.volumes" -}}
{{- $etcd := include "etcd-probe.etcd" . | fromYaml -}}
{{- $probeDir := include "etcd-probe.probeDir" . -}}
{{- $checked := include "etcd-probe.checksNode" . -}}
{{- if $etcd.tls.secretName }}
- name: etcd-client
  {{ include "etcd-probe.secret" $etcd.tls.secretName }}
{{- else if $etcd.tls.caFile }}
# Single files, because their directory also has the CA's key.
- name: etcd-ca
  hostPath: {path: {{ $etcd.tls.caFile }}, type: File}
- name: etcd-client-cert
  hostPath: {path: {{ $etcd.tls.certFile }}, type: File}
- name: etcd-client-key
  hostPath: {path: {{ $etcd.tls.keyFile }}, type: File}
{{- end }}
- name: probe-dir
{{- if $probeDir }}
  hostPath: {path: {{ $probeDir }}, type: Directory{{ if eq .Values.mode "kubeadm-patch" }}OrCreate{{ end }}}
{{- else }}
  emptyDir: {}
{{- end }}
{{- with .Values.listener.secretName }}
- name: listener
  {{ include "etcd-probe.secret" . }}
{{- end }}
{{- if include "etcd-probe.stateMount" . }}
- name: probe-state
{{- if not .Values.stateDir }}
  emptyDir: {}
{{- else if eq .Values.mode "kubeadm-patch" }}
  # No type, because the kubelet would not start etcd if its check failed. The container runtime creates the directory.
  hostPath: {path: {{ .Values.stateDir }}}
{{- else }}
  hostPath: {path: {{ .Values.stateDir }}, type: DirectoryOrCreate}
{{- end }}
{{- end }}
{{- if .Values.attribution.cgroups }}
- name: cgroups
  hostPath: {path: /sys/fs/cgroup, type: Directory}
- name: container-names
  hostPath: {path: /var/log/containers, type: DirectoryOrCreate}
{{- end }}
{{- if .Values.dmStatus }}
- name: dm-status
  hostPath: {path: /run/etcd-probe-dm-status, type: DirectoryOrCreate}
{{- end }}
- name: probe-tmp
  emptyDir: {medium: Memory, sizeLimit: 16Mi}
{{- if $checked }}
- name: etcd-data
  hostPath: {path: {{ $etcd.dataDir }}, type: Directory}
{{- end }}
{{- end }}

{{/* The spec of a pod with only the sidecar. */}}
{{- define "etcd-probe.sidecarPod" -}}
{{- $etcd := include "etcd-probe.etcd" . | fromYaml -}}
priorityClassName: system-node-critical
# etcd listens on the node's addresses, and the sidecar must keep working when the network plugin fails.
hostNetwork: true
{{- if .Values.attribution.enabled }}
hostPID: true
{{- end }}
terminationGracePeriodSeconds: 20
{{ include "etcd-probe.pod" . }}
{{- if include "etcd-probe.checksNode" . }}
initContainers:
  # Checks that the test writes go to etcd's disk. Only this container sees the data directory.
  - name: check-node
    {{- include "etcd-probe.image" . | nindent 4 }}
    args:
      - sidecar
      - --check-config
      - --data-volume=/host{{ $etcd.dataDir }}/member
      - --probe-dir=/probe
    resources:
      {{- toYaml .Values.resources | nindent 6 }}
    terminationMessagePolicy: FallbackToLogsOnError
    securityContext:
      {{- include "etcd-probe.confined" . | nindent 6 }}
    volumeMounts:
      - name: etcd-data
        mountPath: /host{{ $etcd.dataDir }}
        readOnly: true
        {{- if semverCompare ">=1.31.0-0" .Capabilities.KubeVersion.Version }}
        recursiveReadOnly: IfPossible
        {{- end }}
      - {name: probe-dir, mountPath: /probe}
      - {name: probe-tmp, mountPath: /tmp}
{{- end }}
containers:
  - {{ include "etcd-probe.sidecar" . | indent 4 | trim }}
volumes:
  {{- include "etcd-probe.volumes" . | trim | nindent 2 }}
{{- end }}
