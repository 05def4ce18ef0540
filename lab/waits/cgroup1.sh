# Runs and limits the member on a host with cgroup v1. Part of `run`.
# shellcheck shell=bash disable=SC2154 # run sets the variables
controllers=(blkio cpu cpuacct freezer memory)
declare -A cgroup
for controller in "${controllers[@]}"; do
  parent=$(sed -nE "s/^[0-9]+:([^:]*,)?$controller(,[^:]*)?://p" /proc/self/cgroup)
  cgroup[$controller]=/sys/fs/cgroup/$controller${parent%/}/$name
done

# Continues in new network, PID and mount namespaces.
isolate() {
  if (($$ == 1)); then
    ip link set lo up
    return
  fi
  unshare --net --pid --fork --mount-proc --kill-child=TERM "$0" "$@" &
  trap 'pkill -TERM -P $!; wait $!; exit 130' INT TERM HUP
  wait $!
  exit
}

# start_member LOG COMMAND...
start_member() {
  mkdir -p "${cgroup[@]}"
  (
    for directory in "${cgroup[@]}"; do echo 0 >"$directory/cgroup.procs"; done
    exec "${@:2}" &>"$1"
  ) &
  member=$!
  children+=($!)
}

start_neighbor() { spawn "$@"; }

throttle() { echo "$(<"/sys/block/${device##*/}/dev") $2" >"${cgroup[blkio]}/blkio.throttle.$1_device"; }
limit_iops() { throttle write_iops "$1"; }
limit_reads() { throttle read_iops "$1"; }
limit_bandwidth() { throttle write_bps "$1"; }
limit_cpu_weight() { echo 2 >"${cgroup[cpu]}/cpu.shares"; }
freeze_member() { echo FROZEN >"${cgroup[freezer]}/freezer.state"; }

limit_cpu() {
  echo 500000 >"${cgroup[cpu]}/cpu.cfs_period_us"
  echo 1000 >"${cgroup[cpu]}/cpu.cfs_quota_us"
}

# Lowers the limit until the kernel can't reclaim more. Without the OOM killer, etcd waits when nothing is left.
limit_memory() {
  local limit
  echo 1 >"${cgroup[memory]}/memory.oom_control"
  limit=$(<"${cgroup[memory]}/memory.usage_in_bytes")
  while echo $((limit -= 500000)) 2>/dev/null >"${cgroup[memory]}/memory.limit_in_bytes"; do :; done
}

remove_member() {
  [[ -d ${cgroup[freezer]} ]] || return 0
  echo THAWED >"${cgroup[freezer]}/freezer.state"
  echo -1 >"${cgroup[cpu]}/cpu.cfs_quota_us"
  echo 1024 >"${cgroup[cpu]}/cpu.shares"
  echo -1 >"${cgroup[memory]}/memory.limit_in_bytes"
  limit_reads 0
  limit_iops 0
  limit_bandwidth 0
  wait "$member"
  rmdir "${cgroup[@]}"
}
