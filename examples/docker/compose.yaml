# Runs an etcd member with the sidecar. If you already have a Compose file, copy the etcd-probe service into it, and add
# port 9579 to the ports of the etcd service. Before the first start, create a directory on etcd's disk, but outside
# its data directory:
#   install -d -o 65532 -g 65532 -m 0700 /var/lib/etcd-probe
services:
  etcd:
    image: gcr.io/etcd-development/etcd:v3.5.30
    command:
      - etcd
      - --name=node1
      - --data-dir=/var/lib/etcd
      - --listen-client-urls=http://0.0.0.0:2379
      - --advertise-client-urls=http://127.0.0.1:2379
    volumes:
      - /var/lib/etcd:/var/lib/etcd
    ports:
      - "127.0.0.1:2379:2379"
      - "127.0.0.1:9579:9579" # the sidecar's port
    restart: unless-stopped

  etcd-probe:
    image: etcd-probe:0.2.0
    command:
      - sidecar
      - --endpoints=http://127.0.0.1:2379
      - --probe-dir=/var/lib/etcd-probe
      - --listen=:9579
    # Shares etcd's network namespace, so that the sidecar sees etcd's connections to the other members.
    network_mode: service:etcd
    depends_on:
      - etcd
    volumes:
      - /var/lib/etcd-probe:/var/lib/etcd-probe # for the test writes and the history
      - /sys/fs/cgroup:/host/sys/fs/cgroup:ro # to name the container or unit that disturbs etcd
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 256m
    stop_grace_period: 20s
    restart: unless-stopped
