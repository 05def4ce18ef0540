# Runs and limits the member as a systemd unit on a host with cgroup v2. Part of `run`.
# shellcheck shell=bash disable=SC2154,SC2034 # run sets and reads the variables

# systemd starts its units in the host's namespaces.
isolate() { [[ -d /run/systemd/system ]] || fail "with cgroup v2, this needs systemd"; }

# start_member LOG COMMAND... runs etcd as the user etcd, if there is one, like the sidecar's unit does.
start_member() {
  local user
  user=$(id -un etcd 2>/dev/null) || user=root
  install -d -m 700 -o "$user" "$data/member-data"
  systemd-run --quiet --collect --unit "$name" --uid "$user" -p Type=exec -p IOAccounting=yes \
    -p "StandardOutput=truncate:$1" "${@:2}"
  member=$(systemctl show --value -p MainPID "$name")
}

# The sidecar's unit sees only the cgroups of other users' processes, so the neighbor gets one with its name.
start_neighbor() { spawn systemd-run --quiet --collect --scope --unit "${1##*/}" "$@"; }

set_property() { systemctl set-property --runtime "$name" "$@"; }
limit_iops() { set_property "IOWriteIOPSMax=$device $1"; }
limit_bandwidth() { set_property "IOWriteBandwidthMax=$device $1"; }
limit_reads() { set_property "IOReadIOPSMax=$device $1"; }
limit_cpu() { set_property CPUQuota=1%; }
limit_cpu_weight() { set_property CPUWeight=1; }
limit_memory() { set_property MemoryHigh=6M; }
freeze_member() { systemctl freeze "$name"; }

remove_member() {
  systemctl thaw "$name"
  systemctl kill --signal KILL "$name"
  set_property IOReadIOPSMax= IOWriteIOPSMax= IOWriteBandwidthMax= CPUQuota= CPUWeight= MemoryHigh=
  systemctl stop "$name"
}
