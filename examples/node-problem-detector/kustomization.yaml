apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: kube-system
resources:
  - daemonset.yaml
configMapGenerator:
  - name: node-problem-detector-etcd
    files:
      - etcd-probe.json
images:
  - name: node-problem-detector-etcd
    newName: registry.example.com/node-problem-detector-etcd
    newTag: 0.2.0
