# Settings and helpers that the scripts in this directory share. Source it from bash.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=${here%/lab/e2e}
# Several nodes can run at once under different names. The name is also that of the node's cgroup.
export E2E_NODE=${E2E_NODE:-etcd-probe-e2e}
state=/dev/shm/$E2E_NODE
node_name=cp-1
node_ip=192.0.2.20
registry=registry.example.com
archive=${E2E_ARCHIVE:-$root/probe-cli/target/etcd-probe-0.1.0-linux-$(uname -m | tr _ -).tar.gz}
etcd=${E2E_ETCD:-$(printf '%s\n' "$root"/target/peers/etcd-3.5*/usr/bin/etcd | sort -V | tail -n 1)}
PATH=${ETCD_PROBE_KUBERNETES_DIR:-$root/target/e2e/bin}:$PATH:/usr/sbin:/sbin

fail() {
  echo "${0##*/}: $*" >&2
  exit 2
}

# retry SECONDS DESCRIPTION COMMAND...: runs the command until it succeeds.
retry() {
  local limit=$1 description=$2 start=$SECONDS
  shift 2
  until "$@" >/dev/null 2>&1; do
    ((SECONDS - start < limit)) || fail "timed out after ${limit}s waiting for $description"
    sleep 0.5
  done
}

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
