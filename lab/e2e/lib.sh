# Settings and helpers that the scripts in this directory share. Source it from bash.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=${here%/lab/e2e}
# Several nodes can run at once under different names. The name is also that of the node's cgroup.
export E2E_NODE=${E2E_NODE:-etcd-probe-e2e}
state=/dev/shm/$E2E_NODE
node_name=cp-1
node_ip=192.0.2.20
balancer_ip=192.0.2.10
# A name that ends in -cp-N stands for a node of a cluster, which has a load balancer.
clustered=false
if [[ $E2E_NODE =~ -cp-([1-3])$ ]]; then clustered=true node_name=cp-${BASH_REMATCH[1]} node_ip=192.0.2.2${BASH_REMATCH[1]}; fi
registry=registry.example.com
archive=${E2E_ARCHIVE:-$root/probe-cli/target/etcd-probe-0.2.0-linux-$(uname -m | tr _ -).tar.gz}
etcd=${E2E_ETCD:-$(printf '%s\n' "$root"/target/peers/etcd-3.5*/usr/bin/etcd | sort -V | tail -n 1)}
PATH=${ETCD_PROBE_KUBERNETES_DIR:-$root/target/tools/kubernetes/bin}:$PATH:$root/target/tools/bin:/usr/sbin:/sbin

fail() {
  echo "${0##*/}: $*" >&2
  exit 2
}

node() { "$here/node" "$@"; }
# Prints the address of a host beside the node.
address_of() { echo "${node_ip%0}$1"; }

# retry SECONDS DESCRIPTION COMMAND...: runs the command until it succeeds.
retry() {
  local limit=$1 description=$2 start=$SECONDS
  shift 2
  until "$@" >/dev/null 2>&1; do
    ((SECONDS - start < limit)) || fail "timed out after ${limit}s waiting for $description"
    sleep 0.5
  done
}

# prints PATTERN COMMAND...: succeeds if the command succeeds and its output matches.
prints() {
  local output
  output=$("${@:2}" 2>&1) && grep -E -- "$1" <<<"$output"
}

expect() { prints "$@" || { "${@:2}" || true; fail "expected \"$1\" in the output of: ${*:2}"; }; }

remove_cgroup() { [[ ! -d $1 ]] || find "$1" -type d -delete; }

# need PROGRAM:PACKAGE...: fails with the Debian packages of all programs that are missing.
need() {
  local pair missing=
  for pair; do
    type -P "${pair%:*}" >/dev/null || missing+=" ${pair#*:}"
  done
  [[ -z $missing ]] || fail "programs are missing. Install them: apt-get install$missing"
}

# layer FILE PROGRAM...: writes a tar file with these programs of the host, their libraries, and the libraries of the JVM.
layer() {
  local file=$1 tree=$1.d program libraries
  shift
  mkdir -p "$tree"/{tmp,usr/bin,usr/lib,usr/lib64,usr/local}
  ln -s ../bin "$tree/usr/local/bin"
  chmod 1777 "$tree/tmp"
  ln -s usr/bin usr/lib usr/lib64 "$tree"
  for program; do cp -L "$(type -P "$program")" "$tree/usr/bin"; done
  libraries=$({ ldd /bin/sh "$tree"/usr/bin/* 2>/dev/null || true; } | grep -oP '\s\K/\S+' | sort -u)
  # shellcheck disable=SC2086 # one word for each library
  cp -L --parents $libraries "$(dirname "$(grep -m1 /libc.so <<<"$libraries")")"/lib{m.so.6,dl.so.2,pthread.so.0,rt.so.1,resolv.so.2} "$tree"
  tar -C "$tree" -cf "$file" .
  rm -r "$tree"
}

# image_archive NAME LAYER ENTRYPOINT_JSON: prints an image with one layer, in the format of `docker save`.
image_archive() {
  local name=$1 layer=$2 entrypoint=$3 directory
  directory=$(mktemp -d -p "${layer%/*}")
  mv "$layer" "$directory/layer.tar"
  jq -n --arg id "sha256:$(openssl sha256 -r "$directory/layer.tar" | cut -c1-64)" --argjson entrypoint "$entrypoint" \
    --arg architecture "$(dpkg --print-architecture)" \
    '{$architecture, os: "linux", config: {Env: ["PATH=/usr/bin"], Entrypoint: $entrypoint}, rootfs: {type: "layers", diff_ids: [$id]}}' \
    >"$directory/config.json"
  jq -n --arg name "$name" '[{Config: "config.json", RepoTags: [$name], Layers: ["layer.tar"]}]' >"$directory/manifest.json"
  tar -C "$directory" -c manifest.json config.json layer.tar
  rm -r "$directory"
}

# install_plugin HOME: unpacks the archive for a workstation.
install_plugin() {
  rm -rf "$1/etcd-probe"
  mkdir -p "$1"/{etcd-probe,bin,tmp}
  cp -u "$(type -P kubectl)" "$1/bin"
  tar -xzf "$archive" --strip-components=1 -C "$1/etcd-probe"
}

# on_workstation NETWORK_NAMESPACE HOME USER COMMAND...: runs a command on a host that sees no node's processes or files.
on_workstation() {
  nsenter --net="$1" unshare --mount --uts --pid --mount-proc --kill-child sh -ec '
    hostname workstation
    mount --bind "$0" /home
    [ "$1" = root ] || mount --bind /home/tmp /tmp
    for directory in /dev/shm /run /var/lib /var/log /sys/fs/cgroup; do mount -t tmpfs empty $directory; done
    mount --bind /dev/null /etc/resolv.conf
    cd /home
    exec catatonit -- setpriv --no-new-privs --clear-groups --regid=nogroup --reuid "$@"' "$2" "$3" \
    env -i HOME=/home LANG=C.UTF-8 TERM="${TERM:-dumb}" PATH="/home/custom:/home/bin:/home/etcd-probe/bin:$PATH" "${@:4}"
}

# The rest is for the tests that add two members to the node, and run the runbook's blocks. They set `results`.

snapshot= time=
others=https://$(address_of 2):2379,https://$(address_of 3):2379

kubectl() { node exec kubectl --request-timeout=5s "$@"; }
ctl() { node exec "${etcd}ctl" --cacert="$state/pki/ca.crt" --cert="$state/pki/client.crt" --key="$state/pki/client.key" "$@"; }
has() { retry 240 "the API server to return $*" kubectl get configmap "$@"; }
voters() { (($(ctl member list | grep -c ' started.*false$') == $1)); }
api_server_stopped() { ! node exec pgrep -x kube-apiserver; }

# Prints the runbook's code block that starts with this comment, with its placeholders filled in.
block() {
  sed -n "/^# $1/,/^\`\`\`/p" "$root/docs/runbook.md" |
    sed "\$d; s/=MEMBER/=$node_name/; s|https://ADDRESS2[^ ]*|$others|; s/ADDRESS/$node_ip/
      s|SNAPSHOT_FILE|$snapshot|; s/TIME/$time/" | grep . || fail "the runbook has no block \"$1\""
}

# Runs commands in a new shell on the node, prepared as the runbook says. The host's etcd programs are hidden.
shell() {
  local title
  {
    echo 'for program in $(type -aP etcd etcdctl etcdutl); do mount --bind /dev/null $program; done'
    echo "PATH=$state/probe/bin:\$PATH"
    for title in Certificates "Copy etcd" "This member" "For kubeadm" Functions; do block "$title"; done
    echo "$1"
  } | node exec unshare --mount bash
}

steps() {
  local title text
  for title; do
    echo "== $title"
    text=$(block "$title") && shell "$text" || return
  done
}

stop_control_plane() {
  steps "Stop the control plane"
  retry 120 "the API server to exit" api_server_stopped
}

# join N [FLAG...]: adds member 2 or 3 as a plain process on a host beside the node.
join() {
  local name=m$1 pki=$state/pki address cluster
  address=$(address_of "$1")
  "$here/issue" "$pki/ca" "$pki/$name" "$name" "$address" 8000
  retry 60 "$name to be added" ctl member add "$name" --learner --peer-urls="https://$address:2380"
  cluster=$(ctl member list | awk -F ', ' -v new="$name" '{print ($3 ? $3 : new) "=" $4}' | paste -sd,)
  rm -rf "${state:?}/$name"
  node beside "$1" setsid --fork sh -c 'echo $$ >"$0" && exec "$@"' "$state/$name.pid" "$etcd" --name="$name" \
    --data-dir="$state/$name" --initial-cluster="$cluster" --initial-cluster-state=existing \
    --{listen,initial-advertise}-peer-urls="https://$address:2380" --advertise-client-urls="https://$address:2379" \
    --listen-client-urls="https://127.0.0.1:2379,https://$address:2379" \
    --{,peer-}{cert-file="$pki/$name.crt",key-file="$pki/$name.key",trusted-ca-file="$pki/ca.crt"} "${@:2}" &>>"$state/logs/$name.log"
  retry 60 "$name to vote" ctl member promote "$(ctl member list | grep -F "$address:2380" | cut -d, -f1)"
}

# start_cluster [FLAG...]: starts the node, and joins two members with these flags.
start_cluster() {
  node up
  mkdir -p "$state"/{pki,probe/bin}
  if [[ -n ${E2E_PROBE:-} ]]; then
    printf '#!/bin/sh\nexec %s "$@"\n' "$E2E_PROBE" | install /dev/stdin "$state/probe/bin/etcd-probe"
  else
    tar -xzf "$archive" --strip-components=1 -C "$state/probe"
  fi
  node exec mount -t tmpfs backups /var/backups
  node exec cp /etc/kubernetes/pki/etcd/ca.{crt,key} "$state/pki"
  "$here/issue" "$state/pki/ca" "$state/pki/client" client $node_ip 8000
  join 2 "$@"
  join 3 "$@"
}

# Starts an API server on m2's host, as a second control plane node has.
start_second_api_server() {
  local flags
  mapfile -t flags < <(node exec sed -n 's/^ *- --/--/p' /etc/kubernetes/manifests/kube-apiserver.yaml)
  node exec nsenter --net=/run/netns/m2 unshare --uts setsid --fork sh -c 'hostname m2 && echo $$ >"$0" && exec "$@"' \
    "$state/apiserver.pid" kube-apiserver "${flags[@]}" --advertise-address="$(address_of 2)" &>"$state/logs/m2-apiserver.log"
}

# Sends all output to the log, except for descriptor 3, and removes the node at the end.
begin() {
  [[ ! -e $state ]] || fail "the node $E2E_NODE already exists. Remove it: E2E_NODE=$E2E_NODE $here/node down"
  exec 3>&1
  trap finish EXIT
  trap 'exit 130' INT TERM HUP
  rm -rf "$results"
  mkdir -p "$results"
  exec &>"$results/run.log"
}

finish() {
  local status=$?
  trap '' INT TERM HUP
  if ((status != 0)); then
    tail -n 15 "$results/run.log" >&3
    echo "FAILED. The logs are in $results" >&3
  fi
  cp -r "$state/logs/." "$results" || true
  node down >&3 2>&3
}
