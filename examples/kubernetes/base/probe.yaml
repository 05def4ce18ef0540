# etcd-probe sidecar on a control-plane node made by kubeadm; every key: etcd-probe sidecar --help-all
# Write IPv6 addresses in brackets and quotes: endpoints: "https://[::1]:2379"
endpoints: https://127.0.0.1:2379
cacert: /etc/kubernetes/pki/etcd/ca.crt
cert: /etc/kubernetes/pki/etcd/healthcheck-client.crt
key: /etc/kubernetes/pki/etcd/healthcheck-client.key
probe-dir: /var/lib/etcd/etcd-probe
events: stdout
