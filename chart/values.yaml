# The guide is docs/guides/kubernetes.md.

# What to run:
#   daemonset      a sidecar on every etcd node
#   static-pod     for `helm template` only: a manifest for the kubelet's static pod directory
#   kubeadm-patch  for `helm template` only: a patch that adds the sidecar to etcd's own pod
mode: daemonset

# How etcd was installed: kubeadm, k3s, rke2 or custom. It sets the defaults of etcd.* and selects the nodes.
# With custom, set etcd.dataDir, etcd.tls and nodeSelector yourself.
distribution: kubeadm

image:
  # Build the image with examples/docker.
  repository: registry.example.com/etcd-probe
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
# For example: [{name: my-registry}]
imagePullSecrets: []

# Empty values come from the distribution. Paths are on the node and must not go through symbolic links.
etcd:
  # The client URL of the member on the node.
  endpoint: ""
  # etcd's --data-dir. The sidecar writes to an emptyDir, and an init container checks that both are on the same disk.
  dataDir: ""
  # Needed if etcd or its WAL has a disk of its own: a directory on that disk, for a 4 MB file. You create and remove it.
  probeDir: ""
  tls:
    # The CA certificate, and a client certificate with its key.
    caFile: ""
    certFile: ""
    keyFile: ""
    # A Secret with ca.crt, tls.crt and tls.key, to use instead of these files.
    secretName: ""

# The node's directory for the sidecar's history (at most 50 MB, in history/) and for the limits of protection.mode.
# It is created if it is missing, and it stays after `helm uninstall`. Its name must be etcd-probe. With another
# path, `etcd-probe check` on the node needs --history. Set it to "" to keep nothing on the node.
stateDir: /var/lib/etcd-probe

# The HTTP server for the status page and the metrics. In a sidecar it is on the node's network.
listener:
  # The sidecars ask each other on this port plus 1000, which must be open between the nodes.
  port: 9579
  # Listen only on the node's IP address instead of on all addresses. `kubectl port-forward` then does not work,
  # and `helm test` works only on IPv4 nodes.
  nodeAddressOnly: false
  # Turns on TLS. The Secret has web.yml (docs/reference/listener.md), ca.crt, and tls.crt and tls.key for the name etcd-probe.
  secretName: ""
  # Set this if web.yml has users. Prometheus and `helm test` then log in with the Secret's username and password.
  basicAuth: false

# Findings can name what disturbs etcd.
attribution:
  # Name pods and systemd units. Mounts /sys/fs/cgroup and /var/log/containers (links only, no logs) read-only.
  cgroups: true
  # Also name processes, image pulls and pod deletions. Adds hostPID, SYS_PTRACE and DAC_READ_SEARCH, and turns off
  # AppArmor. The sidecar only reads /proc, but these privileges amount to root on the node.
  enabled: false

# Read the usage of thin pools from etcd-probe-dm-status.service, which must run on the nodes (docs/reference/storage.md).
dmStatus: false

protection:
  # Move the leadership away from a member with a disk or CPU problem (docs/guides/protect-the-leadership.md): off, dry-run or on.
  mode: "off"

# More options of `etcd-probe sidecar`, without the dashes. values.schema.json lists those that you can set here.
# For example: {interval: 5s, no-writes: true}
settings: {}

# The sidecar's resources. Don't set a CPU limit, because a throttled sidecar does not measure the disk.
# The memory limit also has to fit a command that you run in its pod. With defrag, the two use about 340 MB.
resources:
  requests: {cpu: 50m, memory: 128Mi}
  limits: {memory: 512Mi}

# The sidecar runs as root without capabilities, because only root can read the keys of kubeadm, k3s and RKE2.
# Another user needs etcd.probeDir, a stateDir that it owns, and access to the keys, usually through etcd.tls.secretName.
podSecurityContext: {}

# Replaces the distribution's choice of nodes.
nodeSelector: {}
# If empty, the sidecar tolerates every taint, because a NotReady node needs it most.
tolerations: []
podLabels: {}
podAnnotations: {}

# podMonitor and prometheusRule need the Prometheus operator. kube-prometheus-stack ignores them unless their labels
# have `release: NAME`, with the name of its Helm release. The rules select job="control-plane-probe" and this release's
# namespace, so set both labels if you scrape the sidecars without podMonitor.
podMonitor:
  enabled: false
  labels: {}
prometheusRule:
  enabled: false
  labels: {}
  # Sends a test page and a test ticket, until you turn it off again. It does not touch etcd or restart the sidecars.
  test: false

# A ConfigMap with the Grafana dashboard. Grafana's dashboard sidecar finds it by this label.
dashboard:
  enabled: false
  labels:
    grafana_dashboard: "1"
