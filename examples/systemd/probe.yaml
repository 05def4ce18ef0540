# Configures the sidecar for an etcd member installed from a package. To list all keys: etcd-probe sidecar --help-all
# The sidecar finds the member, its address and its certificates by itself.
# Write IPv6 addresses in brackets and quotes: listen: "[::1]:9579"
# The sidecar keeps a hidden directory here while etcd runs, and removes it when etcd stops.
probe-dir: /var/lib/etcd
# Use the node's address, so that Prometheus can reach it. If etcd has no TLS, the other sidecars need that too.
listen: 127.0.0.1:9579
# One line of text per event: journalctl -u etcd-probe -p warning. "stdout" writes JSON instead.
events: journal
# A week of latencies and incidents, in at most 50 MB. "off" writes nothing.
# history: /var/lib/etcd-probe/history
# Move the leadership away from a member with a disk or CPU problem (docs/guides/protect-the-leadership.md). "dry-run"
# only reports what it would do, and "on" does it. state-dir preserves the limits on moves across restarts.
# protect: dry-run
# state-dir: /var/lib/etcd-probe
