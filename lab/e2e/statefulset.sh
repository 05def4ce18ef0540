# Runs etcd as a StatefulSet on the node, injects faults, and provides a client that has only a kubeconfig.
# Source it after lib.sh. The functions act on the StatefulSet in $namespace.

examples=$root/examples/kubernetes/statefulset
faults=(slow-volume cpu-limit oom-kill removed-member pending-pod cut-off nospace)
certificates=/opt/bitnami/etcd/certs/client
password=correct-horse-battery
client_home=$state/client

kubectl() { node exec kubectl --namespace="$namespace" "$@"; }
host_of() { echo "$1.etcd-headless.$namespace.svc.cluster.local"; }
in_background() { node exec setsid --fork "${@:2}" &>>"$state/logs/$1.log" </dev/null 3>&-; }

# Runs on the node, in place of CoreDNS. Without kube-proxy, a Service's name resolves to all of its pods.
serve_names() {
  local namespace pod address
  mkdir /run/pod-names
  ip address add 10.96.0.10/32 dev lo
  dnsmasq --conf-file=/dev/null --no-resolv --no-hosts --local=/#/ --hostsdir=/run/pod-names --log-facility=/dev/null
  while sleep 1; do
    command kubectl get pods --all-namespaces --selector=app.kubernetes.io/name=etcd --watch \
      -o 'jsonpath={.metadata.namespace} {.metadata.name} {.status.podIP}{"\n"}' || true
  done | while read -r namespace pod address; do
    echo "${address:+$address $(host_of "$pod") etcd.$namespace.svc.cluster.local}" >"/run/pod-names/$namespace.$pod"
  done
}

# Runs on the node, in place of a CSI driver. Each claim gets a simulated disk of its own.
provision_volumes() {
  local namespace claim uid size volume device cgroup=/sys/fs/cgroup/cpu/$E2E_NODE/volumes
  mkdir -p "$state/volumes" "$cgroup"
  # A disk must not wait for a CPU.
  echo 100000 >"$cgroup/cpu.shares"
  while sleep 1; do
    command kubectl get persistentvolumeclaims --all-namespaces --watch \
      -o 'jsonpath={.metadata.namespace} {.metadata.name} {.metadata.uid} {.spec.resources.requests.storage}{"\n"}' || true
  done | while read -r namespace claim uid size; do
    volume=$state/volumes/pvc-$uid
    [[ ! -e /var/lib/volumes/pvc-$uid ]] || continue
    touch "$volume".{fuse,settings}
    # Without a journal, a sync needs fewer threads of the host, which may be busy.
    mkfs.ext4 -q -O ^has_journal -E lazy_itable_init=0 "$volume.data" "${size%i}"
    # The disk's process must not see the file system on it. Otherwise it would wait for itself when the node exits.
    device=$(unshare --mount sh -ec '"$0" "$1.data" "$1.settings" "$1.fuse" >&2 & echo $! >"$1.pid"
      until [ -s "$1.fuse" ]; do sleep 0.1; done; losetup --find --show "$1.fuse"' "$state/disk" "$volume")
    cat "$volume.pid" >"$cgroup/cgroup.procs"
    mount --mkdir "$device" "/var/lib/volumes/pvc-$uid"
    losetup --detach "$device"
    command kubectl create --filename=- <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: pvc-$uid}
spec:
  storageClassName: standard
  accessModes: [ReadWriteOnce]
  capacity: {storage: $size}
  claimRef: {namespace: $namespace, name: $claim, uid: $uid}
  local: {path: /var/lib/volumes/pvc-$uid}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$node_name]}]}]}
END
  done
}

# Lets the client's service account use the documented role in a namespace.
grant() {
  kubectl --namespace="$1" apply --filename="$examples/role.yaml"
  kubectl --namespace="$1" create rolebinding etcd-probe --role=etcd-probe --serviceaccount=default:on-call
}

prepare_node() {
  local namespace=default
  [[ ! -e $client_home/.kube/config ]] || return 0
  need dnsmasq:dnsmasq-base
  kubectl taint node $node_name node-role.kubernetes.io/control-plane-
  kubectl create --filename=- <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard}
provisioner: kubernetes.io/no-provisioner
END
  in_background names "$here/pods" serve_names
  in_background volumes "$here/pods" provision_volumes
  layer "$state/tmp/etcd.tar" "$etcd"{,ctl,utl} sh rm
  image_archive $registry/etcd-server:e2e "$state/tmp/etcd.tar" '["etcd"]' | node exec ctr images import -

  kubectl create serviceaccount on-call
  grant kube-system
  kubectl apply --filename="$examples/nodes-role.yaml"
  kubectl create clusterrolebinding etcd-probe --clusterrole=etcd-probe --serviceaccount=default:on-call
  node beside 9 true
  mkdir -p "$client_home/.kube"
  kubectl config view --raw -o json | jq --arg token "$(kubectl create token on-call --duration=24h)" \
    '.users = [{name: "on-call", user: {$token}}] | .contexts = [{name: "e2e", context: {cluster: "kubernetes", user: "on-call"}}] |
      .["current-context"] = "e2e"' >"$client_home/.kube/config"
  install_plugin "$client_home"
  chown -R nobody "$client_home"
}

# Runs a command as an ordinary user on a workstation, which reaches only the node's address, and sees none of the
# node's processes or files. With E2E_PROBE, the user is root and sees the host's /tmp.
client() {
  local user=${E2E_USER:-nobody}
  if [[ -z ${E2E_PROBE:-} ]]; then
    rm -rf "$client_home/custom"
  else
    user=root
    printf '#!/bin/sh\nexec %s kubectl "$@"\n' "$E2E_PROBE" | install -D /dev/stdin "$client_home/custom/kubectl-etcd_probe"
  fi
  on_workstation "/proc/$(<"$state/pid")/root/run/netns/m9" "$client_home" "$user" "$@"
}

# The variables, ports and mounts have the names that Bitnami's chart uses. Its scripts are not in the image.
statefulset() {
  local variant=$1 scheme=http health=client own
  own=$(host_of '$(MY_POD_NAME)')
  [[ $variant != tls ]] || scheme=https health=metrics
  only() { if [[ $variant == "$1" ]]; then printf '%s\n' "${@:2}"; fi; }
  cat <<END
apiVersion: v1
kind: Service
metadata: {name: etcd-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: etcd}
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
  labels: &labels {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: etcd, app.kubernetes.io/component: etcd}
spec:
  replicas: 3
  serviceName: etcd-headless
  podManagementPolicy: Parallel
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      automountServiceAccountToken: false
      securityContext: {fsGroup: 1001}
      containers:
        - name: etcd
          image: $registry/etcd-server:e2e
          env:
            - {name: MY_POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: MY_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: ETCD_ON_K8S, value: "yes"}
            - {name: ETCD_NAME, value: "\$(MY_POD_NAME)"}
            - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
            - {name: ETCD_ADVERTISE_CLIENT_URLS, value: "$scheme://$own:2379,$scheme://etcd.$namespace.svc.cluster.local:2379"}
            - {name: ETCD_LISTEN_CLIENT_URLS, value: "$scheme://0.0.0.0:2379"}
            - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: "http://$own:2380"}
            - {name: ETCD_LISTEN_PEER_URLS, value: "http://0.0.0.0:2380"}
            - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: $namespace}
            - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
            - {name: ETCD_INITIAL_CLUSTER, value: "$(for pod in etcd-{0,1,2}; do echo "$pod=http://$(host_of $pod):2380"; done | paste -sd,)"}
$(only password '            - '{'{name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: etcd, key: etcd-root-password}}}','{name: ALLOW_NONE_AUTHENTICATION, value: "no"}'})
$(only tls '            - {name: ETCD_'{'CERT_FILE, value: '$certificates/cert.pem,'KEY_FILE, value: '$certificates/key.pem,'TRUSTED_CA_FILE, value: '$certificates/ca.crt,'CLIENT_CERT_AUTH, value: "true"','LISTEN_METRICS_URLS, value: "http://0.0.0.0:9090"'}'}')
          envFrom:
            - configMapRef: {name: etcd-settings}
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
$(only tls '            - {name: metrics, containerPort: 9090}')
          readinessProbe: {httpGet: {path: /health, port: $health}, periodSeconds: 3, timeoutSeconds: 5, failureThreshold: 5}
          livenessProbe: {httpGet: {path: /livez, port: $health}, periodSeconds: 30, timeoutSeconds: 5, failureThreshold: 5}
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {memory: 512Mi}
          securityContext:
            runAsUser: 1001
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
          volumeMounts:
            - {name: data, mountPath: /bitnami/etcd}
$(only tls "            - {name: etcd-client-certs, mountPath: $certificates/, readOnly: true}" \
    '      volumes: [{name: etcd-client-certs, secret: {secretName: etcd-client-certs, defaultMode: 256}}]')
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
END
}

# The certificate is not valid for 127.0.0.1, where a forwarded port is.
create_certificates() {
  local request=(openssl req -x509 -newkey rsa:2048 -noenc -days 365)
  "${request[@]}" -subj /CN=ca -keyout "$1/ca.key" -out "$1/ca.crt" 2>/dev/null
  "${request[@]}" -subj /CN=etcd -keyout "$1/key.pem" -out "$1/cert.pem" -CA "$1/ca.crt" -CAkey "$1/ca.key" \
    -addext "subjectAltName = DNS:$(host_of '*'), DNS:etcd.$namespace.svc.cluster.local" \
    -addext 'basicConstraints = CA:false' -addext 'extendedKeyUsage = serverAuth, clientAuth' 2>/dev/null
  kubectl create secret generic etcd-client-certs --from-file="$1"/{ca.crt,cert.pem,key.pem}
}

# ctl ARGUMENT...: runs etcdctl on the node, against etcd-0.
ctl() {
  local files=$state/sets/$namespace options=(--endpoints="http://$(host_of etcd-0):2379")
  [[ ! -e $files/ca.crt ]] || options=("${options[0]/http/https}" --cacert="$files/ca.crt" --cert="$files/cert.pem" --key="$files/key.pem")
  [[ ! -e $files/password ]] || options+=(--user="root:$password")
  node exec "${etcd}ctl" "${options[@]}" "$@"
}

rolled_out() { kubectl rollout status --timeout=4m statefulset/etcd; }

remove_set() {
  local files=$state/sets/$namespace volume
  [[ -d $files ]] || return 0
  [[ ! -e $files/load.pid ]] || node exec kill -- "-$(<"$files/load.pid")" || true
  kubectl delete statefulsets,jobs,services,configmaps,secrets,rolebindings --all
  kubectl delete pods --all --grace-period=1
  kubectl delete persistentvolumeclaims --all
  for volume in $(kubectl get persistentvolumes -o "jsonpath={.items[?(@.spec.claimRef.namespace=='$namespace')].metadata.name}"); do
    node exec kubectl delete persistentvolume "$volume"
    node exec umount "/var/lib/volumes/$volume"
    node exec kill -KILL "$(<"$state/volumes/$volume.pid")" || true
    rm "$state/volumes/$volume".*
  done
  kubectl delete --raw "/api/v1/namespaces/$namespace/events" >/dev/null
  rm -r "$files"
}

create_namespace() {
  prepare_node
  remove_set
  mkdir -p "$state/sets/$namespace"
  kubectl get namespace "$namespace" &>/dev/null || kubectl create namespace "$namespace"
  kubectl label --overwrite namespace "$namespace" pod-security.kubernetes.io/enforce=restricted
  grant "$namespace"
}

# create_set VARIANT: replaces the StatefulSet with a new one, and so undoes any fault.
create_set() {
  local files=$state/sets/$namespace
  create_namespace
  kubectl create configmap etcd-settings --from-literal=ETCD_QUOTA_BACKEND_BYTES=64000000
  [[ $1 != password ]] || kubectl create secret generic etcd --from-literal=etcd-root-password=$password
  [[ $1 != tls ]] || create_certificates "$files"
  statefulset "$1" | kubectl create --filename=-
  rolled_out
  ctl put /app/before written
  if [[ $1 == password ]]; then
    ctl user add "root:$password"
    ctl auth enable
    touch "$files/password"
  fi
}

# The faults. Each returns when Kubernetes or etcd confirms it.

pod_has() { [[ $(kubectl get pod "$1" -o "jsonpath={$2}") =~ $3 ]]; }
etcd_status='.status.containerStatuses[?(@.name=="etcd")]'

set_resources() { kubectl set resources statefulset/etcd --containers=etcd "$@"; }

# put_keys COUNT BYTES: writes COUNT times 100 keys.
put_keys() {
  local batch value
  value=$(head -c "$2" /dev/zero | tr '\0' x)
  for ((batch = 0; batch < $1; batch++)); do
    { echo && printf "put /app/$batch/%s $value\n" {1..100} && printf '\n\n'; } | ctl txn >/dev/null
  done
}

# Requests for curl that read all keys from etcd-1. They work only on the plain variant.
all_keys='"key": "AA==", "range_end": "AA==", "serializable": true'
range_url() { echo "http://$(host_of etcd-1):2379/v3/kv/range?[1-$1]"; }

# delay_flushes CLAIM MS
delay_flushes() { echo 0 "$2" >"$state/volumes/$(kubectl get persistentvolumeclaim "$1" -o 'jsonpath={.spec.volumeName}').settings"; }

slow-volume() {
  delay_flushes data-etcd-1 300
  in_background load sh -c 'echo $$ >"$0" && exec "$@"' "$state/sets/$namespace/load.pid" curl --silent --rate 5/s \
    --json '{"key": "L2FwcC9sb2Fk", "value": "eA=="}' "http://$(host_of etcd-0):2379/v3/kv/put?[1-100000]"
  sleep 10
}

# All members have the limit, but only etcd-1 has a client.
cpu-limit() {
  put_keys 50 100
  set_resources --limits=cpu=100m
  rolled_out
  in_background load sh -c 'echo $$ >"$0"; for client in 1 2 3 4; do "$@" & done; wait' "$state/sets/$namespace/load.pid" \
    curl --silent --rate 10/s --json "{$all_keys, \"sort_target\": \"VALUE\", \"limit\": 1}" "$(range_url 100000)"
  sleep 10
}

oom-kill() {
  put_keys 15 10000
  set_resources --limits=memory=192Mi
  rolled_out
  node exec curl --silent --no-progress-meter --parallel --parallel-immediate --json "{$all_keys}" "$(range_url 20)" >/dev/null || true
  retry 120 "the OOM kill" pod_has etcd-1 "$etcd_status.lastState.terminated.reason" OOMKilled
}

# Bitnami's chart sets this variable at the first upgrade.
removed-member() {
  kubectl set env statefulset/etcd ETCD_INITIAL_CLUSTER_STATE=existing
  rolled_out
  retry 60 "etcd-1 to be removed" ctl member remove "$(ctl member list | grep ', etcd-1,' | cut -d, -f1)"
  retry 120 "etcd-1 to restart twice" pod_has etcd-1 "$etcd_status.restartCount" '[2-9]'
}

# The rolling update stops at its first pod, etcd-2.
pending-pod() {
  set_resources --requests=cpu=64
  retry 120 "etcd-2 to be pending" pod_has etcd-2 '.status.conditions[*].reason' Unschedulable
}

# The node's network plugin ignores NetworkPolicies, so this drops what one would drop.
cut-off() {
  local pid chain
  pid=$(for pid in $(node exec pgrep -x etcd); do node exec grep -qzx HOSTNAME=etcd-2 "/proc/$pid/environ" && echo "$pid"; done | tail -n 1) || true
  for chain in INPUT OUTPUT; do node exec nsenter --net --target "$pid" iptables -A $chain -p tcp --dport 2380 -j DROP; done
  sleep 15
}

nospace() {
  head -c 1000000 /dev/zero >"$state/value"
  while ctl put /app/state <"$state/value" >/dev/null; do :; done
  [[ $(ctl alarm list) == *NOSPACE* ]] || fail "etcd refused a write, but has no NOSPACE alarm"
}
