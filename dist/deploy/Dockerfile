# Image of the command line and its server. It is built in the unpacked Linux archive for the image's processor, or in a checkout after
# ./revtree --version has built the jar:
#
#   docker build -t revtree -f dist/deploy/Dockerfile .
#
# Start the server with an access file, as compose.yaml does. The default command has none, so each write token can change the whole tree.
#
#   sudo install -D -m 644 dist/deploy/access.yaml /etc/revtree/access/access.yaml
#   docker run -v revtree:/var/lib/revtree -v /etc/revtree/access:/run/access:ro -p 127.0.0.1:7380:7380 revtree \
#       serve --listen 0.0.0.0:7380 --behind-proxy --gc --access /run/access/access.yaml
#
# The server keeps all history, unless it gets a retention: -e REVTREE_RETENTION=365d
#
# A server that reveals secrets gets its key file at run time, never in the image. The file belongs to the user 10001, and has the mode 600.
# Mount its folder, because revtree rekey replaces the file:
#
#   -v /etc/revtree/keys:/run/keys:ro -e REVTREE_KEY_FILE=/run/keys/inventory.key
#
# The base has Java 25 or newer and bash. Nothing runs during the build, so that it makes images for other platforms too.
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
