# Build in the unpacked release, with --target node, agent or cli. The base needs Java 25 or newer, bash, sed and the core utilities.
ARG BASE=eclipse-temurin:25-jre

FROM ${BASE} AS prepared
USER 0:0
COPY althing LICENSE /opt/althing/
COPY licenses /opt/althing/licenses
COPY deploy/policies /opt/althing/deploy/policies
COPY lib /opt/althing/lib
# COPY keeps the modes that the umask left when the release was unpacked.
RUN chmod -R a+rX /opt/althing && rm -rf /opt/althing/lib/start-cache && { /opt/althing/althing prepare || [ $? -eq 1 ]; }

FROM ${BASE} AS installed
USER 0:0
COPY --from=prepared /opt/althing /opt/althing
# A new volume takes the owner of the directory that it is mounted on.
RUN mkdir -p /usr/local/bin /etc/althing/data /town && ln -s /opt/althing/althing /usr/local/bin/althing \
 && chown -R 65532:65532 /etc/althing /town && echo 'althing:x:65532:65532::/tmp:/bin/sh' >>/etc/passwd
ENV LANG=C.UTF-8 HOME=/tmp

FROM installed AS node
USER 65532:65532
EXPOSE 7700 7701
ENTRYPOINT ["althing", "node"]
CMD ["--config", "/etc/althing/node.json"]

FROM installed AS agent
RUN command -v bwrap || ! command -v apt-get \
 || { apt-get update && apt-get install -y --no-install-recommends bubblewrap && rm -rf /var/lib/apt/lists/*; }
USER 65532:65532
EXPOSE 7702 7703
ENTRYPOINT ["althing", "agent"]
CMD ["--config", "/etc/althing/agent.json"]

FROM installed AS cli
USER 65532:65532
WORKDIR /town
ENTRYPOINT ["althing"]
CMD ["help"]
