# Builds the container image, which runs a member or any client command:
#   podman build -f deploy/docker/Dockerfile -t grove:VERSION .
#   podman run --rm grove:VERSION --version
# Both base images can be replaced with --build-arg. BUILD_BASE needs JDK 25 or newer and Maven 3.10 or newer, and
# RUNTIME_BASE needs bash and a C library.
ARG BUILD_BASE=maven:3.10-eclipse-temurin-25
ARG RUNTIME_BASE=debian:12-slim

FROM ${BUILD_BASE} AS build
WORKDIR /source
COPY . .
# The build context has no .git directory, so pass the commit with --build-arg COMMIT=$(git rev-parse --short=12 HEAD).
ARG COMMIT=unknown
RUN mvn -B -q -Dgrove.commit="$COMMIT" -P 'launcher,!buf' -pl deploy -am package \
 && mkdir /opt/grove \
 && cp -r deploy/target/grove-*/. /opt/grove
# Build a Java runtime with only the modules that Grove, agents, JMX, Flight Recorder and jcmd need. It is half the size
# of a full runtime.
RUN jlink --no-header-files --no-man-pages --strip-debug --output /opt/grove/java \
  --add-modules java.base,java.compiler,java.desktop,java.instrument,java.logging,java.management,java.naming,java.net.http,java.security.jgss,java.security.sasl,java.sql,java.xml,jdk.httpserver,jdk.jcmd,jdk.jfr,jdk.management,jdk.management.agent,jdk.management.jfr,jdk.naming.dns,jdk.net,jdk.security.auth,jdk.security.jgss,jdk.unsupported,jdk.zipfs \
 && /opt/grove/java/bin/java -Xshare:dump
# Create the CDS archives for client commands and members now, because the image may be read-only at run time. The
# archives only speed up the start, so a failure of `grove prepare` is ignored.
RUN /opt/grove/bin/grove --version && { /opt/grove/bin/grove prepare || true; }

FROM ${RUNTIME_BASE}
RUN groupadd --gid 10001 grove \
 && useradd --uid 10001 --gid 10001 --no-create-home --home-dir /nonexistent --shell /usr/sbin/nologin grove \
 && install -d -o 10001 -g 10001 -m 0750 /var/lib/grove
COPY --from=build /opt/grove /opt/grove
COPY --from=build /source/deploy/docker/jcmd /usr/local/bin/jcmd
RUN ln -s /opt/grove/bin/grove /usr/local/bin/grove
USER 10001:10001
VOLUME /var/lib/grove
# The ports for clients (4101), members (4102), Raft (4103), and metrics and probes (9290), as in deploy/kubernetes.
EXPOSE 4101 4102 4103 9290
ENTRYPOINT ["/opt/grove/bin/grove"]
CMD ["server"]
