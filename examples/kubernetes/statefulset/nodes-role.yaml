# Optional. With this, `kubectl etcd-probe` sees whether a member's node is ready, and whether the cluster has only one.
#   kubectl apply -f nodes-role.yaml
#   kubectl create clusterrolebinding etcd-probe --clusterrole=etcd-probe --user=USER
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcd-probe
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list]
