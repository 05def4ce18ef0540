#!/usr/bin/env bash
# etcd 3.4.23 and 3.5
#
# Guess: with authentication, a client certificate whose common name is no user gets one error for every request, so a
# client can tell it from a user that lacks a permission.
# What happens: a read gets "permission denied", exactly like an existing user without a role. A request that needs the
# root role says that the user was not found.
# Output seen (3.5.30 says the same):
#   etcd 3.4.23
#     get as a user without a role: etcdserver: permission denied
#     get with an unknown name:     etcdserver: permission denied
#     hashkv with an unknown name:  auth: user not found
. "$(dirname "$0")/lib.bash"
need openssl
debian_etcd
old=$etcd
newer etcd 3.5.

certificate() { # NAME [OPTIONS...]
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj "/CN=$1" \
    -addext subjectAltName=IP:127.0.0.1 -keyout "$work/$1.key" -out "$work/$1.crt" "${@:2}" 2>/dev/null
}
certificate ca
for each in root norole nobody; do certificate $each -CA "$work/ca.crt" -CAkey "$work/ca.key"; done

as() { # NAME COMMAND...
  ETCDCTL_API=3 timeout 20 "$etcd/etcdctl" --endpoints "$url" --cacert "$work/ca.crt" \
    --cert "$work/$1.crt" --key "$work/$1.key" "${@:2}"
}
error() { { as "$@" 2>&1 || true; } | grep -oE '(etcdserver|auth): [a-z ]*[a-z]' | tail -n 1; } # NAME COMMAND...
ready() { as root endpoint health >/dev/null 2>&1; }

try() { # ETCD-DIR VERSION
  local client
  etcd=$1
  free_port && client=$port url=https://127.0.0.1:$port
  free_port
  member "m-$2" "$client" "$port" "m-$2=http://127.0.0.1:$port" --listen-client-urls "$url" --advertise-client-urls "$url" \
    --cert-file "$work/root.crt" --key-file "$work/root.key" --trusted-ca-file "$work/ca.crt" --client-cert-auth
  within 20 ready || skip "etcd does not start"
  { as root user add root:example && as root user grant-role root root && as root user add norole:example && as root auth enable; } >/dev/null
  echo "etcd $2"
  echo "  get as a user without a role: $(error norole get a)"
  echo "  get with an unknown name:     $(error nobody get a)"
  echo "  hashkv with an unknown name:  $(error nobody endpoint hashkv)"
  expect 'the user is denied' [ "$(error norole get a)" = 'etcdserver: permission denied' ]
  expect 'the unknown name gets the same error' [ "$(error nobody get a)" = 'etcdserver: permission denied' ]
  expect 'the hash request says that the user is unknown' [ "$(error nobody endpoint hashkv)" = 'auth: user not found' ]
  stop "$pid"
}

try "$old" 3.4.23
try "$package" "$version"
finish
