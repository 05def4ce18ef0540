# Adds etcd-probe to the node-problem-detector image. Build the first image from examples/docker.
#   docker build -t REGISTRY/node-problem-detector-etcd:0.2.0 examples/node-problem-detector
ARG PROBE=etcd-probe:0.2.0
FROM ${PROBE} AS probe
FROM registry.k8s.io/node-problem-detector/node-problem-detector:v0.8.19
COPY --from=probe /opt/etcd-probe /opt/etcd-probe
