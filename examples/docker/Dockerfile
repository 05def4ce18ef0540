# Builds etcd-probe images for x86-64 and arm64. They contain the release archive and glibc, but no shell or package
# manager. The default image runs the sidecar. Use --target tool for the other commands (disk, ioping, watch).
# Build from the repository's root, after `mvn package -Pdist` or `./release`:
#   docker build -f examples/docker/Dockerfile -t etcd-probe:0.2.0 .
#   docker buildx build -f examples/docker/Dockerfile --platform linux/amd64,linux/arm64 \
#     --build-arg ARCHIVES=target/release/0.2.0 -t REGISTRY/etcd-probe:0.2.0 --push .
ARG ARCHIVES=probe-cli/target
ARG VERSION=0.2.0

# No FROM line uses TARGETARCH, because podman and buildah do not set it there.
FROM debian:13-slim AS unpacked
ARG ARCHIVES
ARG VERSION
COPY ${ARCHIVES}/etcd-probe-${VERSION}-linux-*.tar.gz /archives/
# tar preserves modification times. The startup cache is valid only if the times of the jars are unchanged.
RUN mkdir -p /opt/etcd-probe && \
  tar -xzf /archives/*-linux-"$(uname -m | tr _ -)".tar.gz --no-same-owner --strip-components=1 -C /opt/etcd-probe
# The launcher needs a shell, so for `kubectl exec POD -- etcd-probe`, the jar itself becomes the command. Java ignores
# a line in front of a jar. Older kernels read only 127 characters of that line. The jar keeps its time, because a layer
# can round a time to the next second.
RUN cd /opt/etcd-probe && \
  { cat lib/common.args lib/command.args && echo "-XX:AOTCache=$PWD/lib/classes.aot -jar"; } >lib/exec.args && \
  { echo "#!$PWD/bin/env -S -uJAVA_TOOL_OPTIONS -uJDK_JAVA_OPTIONS -u_JAVA_OPTIONS java @$PWD/lib/exec.args" && \
    cat lib/etcd-probe.jar; } >lib/new.jar && \
  chmod 755 lib/new.jar && cp --attributes-only --preserve=timestamps lib/etcd-probe.jar lib/new.jar && \
  mv lib/new.jar lib/etcd-probe.jar && mkdir /opt/commands && \
  ln -s "$PWD/runtime/bin/java" /opt/commands && ln -s "$PWD/lib/etcd-probe.jar" /opt/commands/etcd-probe
# Other images copy this directory and use the launcher, which checks the sizes of these files.
RUN cd /opt/etcd-probe && . lib/files && printf "names='%s'\nsizes='%s'\n" "$names" "$(stat -L -c %s $names)" >lib/files
RUN TMPDIR=/tmp /opt/etcd-probe/lib/make-cache || echo "the images start without their cache, which takes longer"
# Java variables that a pod or node sets for other programs must not affect this JVM. The launcher normally unsets them,
# but it needs a shell. In these images, env does.
RUN cp /usr/bin/env /opt/etcd-probe/bin/env

RUN mkdir /opt/state

# The arm64 runtime comes from Debian, and needs three libraries that the base image lacks.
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
COPY --from=unpacked /opt/commands/ /usr/bin/
# Root writes no history below another user's directory, so --chown must not create the parents.
COPY --from=unpacked /opt/state /var/lib
# For the history. A named volume that is mounted here gets the owner of this directory.
COPY --from=unpacked --chown=65532:65532 /opt/state /var/lib/etcd-probe
USER 65532:65532
STOPSIGNAL SIGTERM

FROM runtime AS tool
ENTRYPOINT ["/opt/etcd-probe/bin/env", "-u", "JAVA_TOOL_OPTIONS", "-u", "JDK_JAVA_OPTIONS", "-u", "_JAVA_OPTIONS", \
  "/opt/etcd-probe/runtime/bin/java", "@/opt/etcd-probe/lib/common.args", "@/opt/etcd-probe/lib/command.args", \
  "-XX:AOTCache=/opt/etcd-probe/lib/classes.aot", "-jar", "/opt/etcd-probe/lib/etcd-probe.jar"]
CMD ["--help"]

# There is no HEALTHCHECK, because the image has no HTTP client. Check /-/healthy from outside the container.
FROM runtime AS sidecar
ENV MALLOC_ARENA_MAX=1
EXPOSE 9579
ENTRYPOINT ["/opt/etcd-probe/bin/env", "-u", "JAVA_TOOL_OPTIONS", "-u", "JDK_JAVA_OPTIONS", "-u", "_JAVA_OPTIONS", \
  "/opt/etcd-probe/runtime/bin/java", "@/opt/etcd-probe/lib/common.args", "@/opt/etcd-probe/lib/sidecar.args", \
  "-XX:AOTCache=/opt/etcd-probe/lib/classes.aot", "-jar", "/opt/etcd-probe/lib/etcd-probe.jar"]
CMD ["sidecar"]
