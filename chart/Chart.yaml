apiVersion: v2
name: etcd-probe
description: Tells whether a node's disk, CPU or network will take etcd down
type: application
version: 0.2.0
appVersion: 0.2.0
kubeVersion: ">=1.27.0-0"
keywords: [etcd, monitoring, prometheus]
annotations:
  artifacthub.io/license: Apache-2.0
