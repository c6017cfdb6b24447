# Image of the command line and its server. It is built in the unpacked Linux archive for the image's processor, or in a checkout after
# ./revtree --version has built the jar:
#
#   docker build -t revtree -f dist/deploy/Dockerfile .
#
# The server keeps all history, unless it gets a retention: docker run -e REVTREE_RETENTION=365d revtree
#
# A server that reveals secrets gets its key file at run time, never in the image. The file belongs to the user 10001, and has the mode 600.
# Mount its folder, because revtree rekey replaces the file:
#
#   docker run -v /etc/revtree/keys:/run/keys:ro -e REVTREE_KEY_FILE=/run/keys/inventory.key revtree
#
# The base has Java 17 or newer and bash. Nothing runs during the build, so that it makes images for other platforms too.
ARG BASE=eclipse-temurin:25-jre
FROM ${BASE}

COPY config-cli/target/revtree.jar /opt/revtree/
COPY dist/deploy/revtree /usr/bin/revtree
COPY dist/deploy/ready /opt/revtree/ready
COPY --chown=10001:10001 dist/deploy/home /var/lib/revtree

USER 10001:10001
WORKDIR /var/lib/revtree
VOLUME /var/lib/revtree

# With this folder for settings, the tokens are in /var/lib/revtree/tokens.
ENV XDG_CONFIG_HOME=/var/lib \
    HOME=/var/lib/revtree \
    REVTREE_AUTHOR=revtree \
    REVTREE_STORE=rocksdb:/var/lib/revtree/store

EXPOSE 7380
HEALTHCHECK --start-period=60s CMD ["/opt/revtree/ready"]
ENTRYPOINT ["/usr/bin/revtree"]
CMD ["serve", "--listen", "0.0.0.0:7380", "--behind-proxy", "--gc"]
