{{- /* Rejects combinations of values. values.schema.json checks each single value. */ -}}
{{- $v := .Values -}}
{{- $etcd := include "etcd-probe.etcd" . | fromYaml -}}
{{- $onNode := has $v.mode (list "static-pod" "kubeadm-patch") -}}

{{- if not (or $etcd.dataDir $etcd.probeDir) -}}
  {{- fail "distribution=custom does not know etcd's disk. Set etcd.dataDir to etcd's --data-dir." -}}
{{- end -}}
{{- if and (eq $v.mode "daemonset") (not $etcd.nodeLabel) (not $v.nodeSelector) -}}
  {{- fail "distribution=custom does not know which nodes run etcd. Set nodeSelector." -}}
{{- end -}}
{{- $files := list $etcd.tls.caFile $etcd.tls.certFile $etcd.tls.keyFile | compact | len -}}
{{- if and (not $etcd.tls.secretName) (lt $files 3) (or $files (hasPrefix "https:" $etcd.endpoint)) -}}
  {{- fail "etcd's certificates are incomplete. Set etcd.tls.caFile, certFile and keyFile, or etcd.tls.secretName. Without TLS, set etcd.endpoint to an http:// URL." -}}
{{- end -}}
{{- if and $v.attribution.enabled (include "etcd-probe.podSecurity" . | fromYaml).runAsUser -}}
  {{- fail "attribution.enabled needs root, because other users get no capabilities. Remove it, or remove podSecurityContext.runAsUser." -}}
{{- end -}}
{{- if and (not $etcd.probeDir) (include "etcd-probe.podSecurity" . | fromYaml).runAsUser -}}
  {{- fail "Without root, the sidecar cannot check which disk etcd uses. Create a directory on that disk, and set etcd.probeDir." -}}
{{- end -}}
{{- if and $etcd.probeDir $etcd.dataDir -}}
  {{- $probeDir := printf "%s/" (clean $etcd.probeDir) -}}
  {{- if or (hasPrefix $probeDir (printf "%s/" $etcd.dataDir)) (hasPrefix (printf "%s/member/" (clean $etcd.dataDir)) $probeDir) -}}
    {{- fail "etcd.probeDir would give the sidecar write access to etcd's database or WAL. Create a new directory on the same disk for it." -}}
  {{- end -}}
{{- end -}}
{{- with $v.stateDir -}}
  {{- $stateDir := printf "%s/" (clean .) -}}
  {{- $dataDir := printf "%s/" (clean $etcd.dataDir) -}}
  {{- if or (hasPrefix $dataDir $stateDir) (hasPrefix $stateDir $dataDir) -}}
    {{- fail "stateDir overlaps etcd's data directory, which a restore or `kubeadm reset` empties. Use a directory outside it, such as /var/lib/etcd-probe." -}}
  {{- end -}}
  {{- if ne (base .) "etcd-probe" -}}
    {{- fail (printf "stateDir must be a directory named etcd-probe, because the sidecar gets write access to all of it. Use %setcd-probe, or \"\" to keep nothing on the node." $stateDir) -}}
  {{- end -}}
{{- end -}}
{{- if has (int $v.listener.port) (list 1379 1380 1381 1382 2379 2380 2381 2382) -}}
  {{- fail "listener.port is one of etcd's ports, or 1000 less, so the sidecar could keep etcd from starting. Use another one, such as 9579." -}}
{{- end -}}
{{- if and (include "etcd-probe.protection" .) (get $v.settings "no-writes") -}}
  {{- fail "protection needs test writes to see whether a move helps. Remove settings.no-writes." -}}
{{- end -}}

{{- if contains ":" (base $v.image.repository) -}}
  {{- fail "image.repository has a tag or a digest. Move it to image.tag." -}}
{{- end -}}

{{- if and $v.listener.basicAuth (not $v.listener.secretName) -}}
  {{- fail "listener.basicAuth needs a Secret with web.yml, username and password. Set listener.secretName." -}}
{{- end -}}

{{- if and $v.prometheusRule.test (not $v.prometheusRule.enabled) -}}
  {{- fail "prometheusRule.test needs the chart's alert rules. Set prometheusRule.enabled, or load examples/prometheus/test.rules.yml into your Prometheus." -}}
{{- end -}}

{{- if $onNode -}}
  {{- if lookup "v1" "Namespace" "" "kube-system" -}}
    {{- fail (printf "mode=%s makes a file for the node, which Helm cannot install. Use `helm template`." $v.mode) -}}
  {{- end -}}
  {{- if or $etcd.tls.secretName $v.listener.secretName $v.imagePullSecrets -}}
    {{- fail "A static pod cannot use Secrets. Remove etcd.tls.secretName, listener.secretName and imagePullSecrets." -}}
  {{- end -}}
  {{- if or $v.podMonitor.enabled $v.prometheusRule.enabled $v.dashboard.enabled -}}
    {{- fail (printf "mode=%s makes a single file for the node. Remove podMonitor.enabled, prometheusRule.enabled and dashboard.enabled." $v.mode) -}}
  {{- end -}}
  {{- if and (eq $v.mode "kubeadm-patch") (or $v.attribution.enabled (ne $v.distribution "kubeadm")) -}}
    {{- fail "mode=kubeadm-patch works only with distribution=kubeadm, and without attribution.enabled, which would give etcd the node's PID namespace. Use mode=static-pod." -}}
  {{- end -}}
{{- end -}}

{{- range $value, $kind := dict "podMonitor" "PodMonitor" "prometheusRule" "PrometheusRule" -}}
  {{- $api := printf "monitoring.coreos.com/v1/%s" $kind -}}
  {{- if and (get $v $value).enabled (not ($.Capabilities.APIVersions.Has $api)) -}}
    {{- fail (printf "%s.enabled needs the Prometheus operator, but the cluster has no %s CRD. Install the operator first, or remove %s.enabled. With `helm template`, add --api-versions %s." $value $kind $value $api) -}}
  {{- end -}}
{{- end -}}
