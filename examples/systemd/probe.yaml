# etcd-probe sidecar beside an etcd member from a package; every key: etcd-probe sidecar --help-all
# With TLS write https:// here, and give the unit the keys as tls.conf does.
# Write IPv6 addresses in brackets and quotes: endpoints: "http://[::1]:2379", listen: "[::1]:9579"
endpoints: http://127.0.0.1:2379
probe-dir: /var/lib/etcd/etcd-probe
listen: 127.0.0.1:9579
events: stdout
# Move the leadership away from a member with a disk or CPU problem (docs/guides/protect-the-leadership.md). dry-run only reports what it
# would do, and on does it. state-dir keeps the limits across restarts. It is the probe directory, because no other
# directory here is both writable and persistent.
# protect: dry-run
# state-dir: /var/lib/etcd/etcd-probe
