# etcd-probe sidecar with a client certificate of its own; every key: etcd-probe sidecar --help-all
# Write IPv6 addresses in brackets and quotes: endpoints: "https://[::1]:2379"
endpoints: https://127.0.0.1:2379
cacert: /etc/etcd-probe-client/ca.crt
cert: /etc/etcd-probe-client/tls.crt
key: /etc/etcd-probe-client/tls.key
probe-dir: /var/lib/etcd/etcd-probe
events: stdout
