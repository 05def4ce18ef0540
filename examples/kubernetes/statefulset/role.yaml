# What `kubectl etcd-probe` needs in etcd's namespace. For the control plane's etcd, that is kube-system.
#   kubectl -n NAMESPACE apply -f role.yaml
#   kubectl -n NAMESPACE create rolebinding etcd-probe --role=etcd-probe --user=USER
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-probe
rules:
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [pods, persistentvolumeclaims, events]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [pods/log, configmaps]
    verbs: [get]
  # This reaches every port of every pod in the namespace. An etcd without authentication then accepts any request.
  - apiGroups: [""]
    resources: [pods/portforward]
    verbs: [get, create]
  # Name the Secrets with etcd's root password and client certificate. If there are none, delete this rule.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [etcd, etcd-client-certs]
    verbs: [get]
