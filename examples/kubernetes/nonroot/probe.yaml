# etcd-probe sidecar with a client certificate of its own; every key: etcd-probe sidecar --help-all
# Write IPv6 addresses in brackets and quotes: endpoints: "https://[::1]:2379"
endpoints: https://127.0.0.1:2379
cacert: /etc/etcd-probe-client/ca.crt
cert: /etc/etcd-probe-client/tls.crt
key: /etc/etcd-probe-client/tls.key
probe-dir: /var/lib/etcd/etcd-probe
events: stdout
# Move the leadership away from a member with a disk or CPU problem (docs/protect.md). dry-run only reports what it
# would do, and on does it. state-dir keeps the limits across restarts. It is the probe directory, because no other
# directory here is both writable and persistent.
# protect: dry-run
# state-dir: /var/lib/etcd/etcd-probe
