package io.revtree.it.stand;

import java.util.Locale;

/** Server software, as a container image and as a program. */
enum Engine {
    REDIS("redis", "7.4", "redis-server", "/data"),
    CASSANDRA("cassandra", "5.0", "cassandra", "/var/lib/cassandra"),
    CONSUL("hashicorp/consul", "1.21", "consul", "/consul/data"),
    ETCD("quay.io/coreos/etcd", "v3.5.21", "etcd", "/etcd-data"),
    POSTGRES("postgres", "15", "sh", "/tmp"),
    PGBOUNCER("ghcr.io/cloudnative-pg/pgbouncer", "1.24.1", "pgbouncer", "/tmp");

    private final String repository;
    private final String version;
    private final String program;
    private final String home;

    /**
     * @param repository repository of the official image
     * @param version version of it
     * @param program first word of its command line
     * @param home folder in the container that the server may write
     */
    Engine(String repository, String version, String program, String home) {
        this.repository = repository;
        this.version = version;
        this.program = program;
        this.home = home;
    }

    /** Name in system properties, such as {@code redis}. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the image for a topology: {@code revtree.it.LABEL.image}, {@code revtree.it.ENGINE.image}, or the official one. */
    String image(Topology topology) {
        return Settings.of(topology.label() + ".image", Settings.of(label() + ".image", repository + ":" + version));
    }

    /** Returns whether it must run in a container, as another user than root. A signal would reach only one of PostgreSQL's processes. */
    boolean isConfined() {
        return this == POSTGRES || this == PGBOUNCER;
    }

    String program() {
        return program;
    }

    String home() {
        return home;
    }
}
