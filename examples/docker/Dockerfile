# Images of etcd-probe for x86-64 and arm64: its archive on glibc and nothing else, no shell, no package manager. Build from
# the repository's root, after `mvn package` or `./release`. The default image is the sidecar; --target tool makes one for
# the commands that end (disk, ioping, watch), --target fleet one for hundreds of clusters.
#   docker build -f examples/docker/Dockerfile -t etcd-probe:0.1.0 .
#   docker buildx build -f examples/docker/Dockerfile --platform linux/amd64,linux/arm64 \
#     --build-arg ARCHIVES=target/release/0.1.0 -t REGISTRY/etcd-probe:0.1.0 --push .
ARG ARCHIVES=probe-cli/target
ARG VERSION=0.1.0

# No FROM depends on TARGETARCH: podman and buildah do not set it there.
FROM debian:13-slim AS unpacked
ARG ARCHIVES
ARG VERSION
COPY ${ARCHIVES}/etcd-probe-${VERSION}-linux-*.tar.gz /archives/
# tar keeps the files' times: the cache for the quick start holds them and compares.
RUN mkdir -p /opt/etcd-probe && \
  tar -xzf /archives/*-linux-"$(uname -m | tr _ -)".tar.gz --no-same-owner --strip-components=1 -C /opt/etcd-probe
RUN TMPDIR=/tmp /opt/etcd-probe/lib/make-caches || echo "the images start without their caches, which takes longer"
# The launcher is a shell script, and the images have no shell. So here it prints the arguments with which it would call
# the JVM. What the JVM would run when it is out of memory needs a shell too. Without it the JVM ends with status 3,
# which is as good in a container.
RUN cd /opt/etcd-probe && sed '/^trap /d; s/^ *$how "$java"/printf "%s\\n"/' bin/etcd-probe >bin/tell && \
  grep -q '^printf' bin/tell && sh bin/tell sidecar >lib/sidecar.args && sh bin/tell disk >lib/tool.args && \
  ETCD_PROBE_FLEET=many sh bin/tell sidecar >lib/fleet.args && sed -i '$d; /OnOutOfMemoryError/d' lib/*.args && \
  rm bin/tell
# Variables that a pod or a node sets for its other Java programs are not for this JVM. The launcher unsets them; here
# env does.
RUN cp /usr/bin/env /opt/etcd-probe/bin/env

# The runtime for arm64 comes from Debian, and is linked with three libraries that the base image does not have.
RUN mkdir /opt/libraries && if [ "$(uname -m)" = aarch64 ]; then \
  cd /usr/lib/aarch64-linux-gnu && cp libgcc_s.so.1 libstdc++.so.6 libz.so.1 /opt/libraries; fi

FROM gcr.io/distroless/base-debian13:nonroot AS runtime
ARG VERSION
ARG REVISION=unknown
LABEL org.opencontainers.image.title="etcd-probe" \
      org.opencontainers.image.description="Tells whether a node's disk will take the etcd control plane down" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}"
COPY --from=unpacked /opt/libraries/ /usr/lib/
COPY --from=unpacked /opt/etcd-probe /opt/etcd-probe
USER 65532:65532
STOPSIGNAL SIGTERM

FROM runtime AS tool
ENTRYPOINT ["/opt/etcd-probe/bin/env", "-u", "JAVA_TOOL_OPTIONS", "-u", "JDK_JAVA_OPTIONS", "-u", "_JAVA_OPTIONS", \
  "/opt/etcd-probe/runtime/bin/java", "@/opt/etcd-probe/lib/tool.args"]
CMD ["--help"]

# For hundreds of clusters, which take more memory: sidecar --fleet=...
FROM runtime AS fleet
ENV MALLOC_ARENA_MAX=1
EXPOSE 9579
ENTRYPOINT ["/opt/etcd-probe/bin/env", "-u", "JAVA_TOOL_OPTIONS", "-u", "JDK_JAVA_OPTIONS", "-u", "_JAVA_OPTIONS", \
  "/opt/etcd-probe/runtime/bin/java", "@/opt/etcd-probe/lib/fleet.args"]
CMD ["sidecar", "--fleet=/etc/etcd-probe/clusters"]

# No HEALTHCHECK: the image has no program that could ask. Ask /-/healthy from outside.
FROM runtime AS sidecar
ENV MALLOC_ARENA_MAX=1
EXPOSE 9579
ENTRYPOINT ["/opt/etcd-probe/bin/env", "-u", "JAVA_TOOL_OPTIONS", "-u", "JDK_JAVA_OPTIONS", "-u", "_JAVA_OPTIONS", \
  "/opt/etcd-probe/runtime/bin/java", "@/opt/etcd-probe/lib/sidecar.args"]
CMD ["sidecar"]
