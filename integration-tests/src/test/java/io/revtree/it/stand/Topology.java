package io.revtree.it.stand;

import java.util.Locale;

/** Engine with an arrangement of servers, on which suites run. */
public enum Topology {
    /** One server that syncs its log at every write. */
    REDIS,
    /** One server behind TLS, with a user without administration rights. */
    REDIS_TLS_ACL,
    /** The same server, which also requires a client certificate. */
    REDIS_MUTUAL_TLS,
    /** Three masters. */
    REDIS_CLUSTER,
    /** A master, a replica and three sentinels. */
    REDIS_SENTINEL,
    /** One node that requires a login, and over TLS a client certificate. */
    CASSANDRA,
    /** Three nodes, each with a replica of everything. */
    CASSANDRA_THREE,
    /** Two nodes, {@code datacenter1} and {@code datacenter2}, each with a replica of everything. */
    CASSANDRA_TWO_DCS,
    /** One server. */
    CONSUL,
    /** Three servers that require a token. */
    CONSUL_THREE_ACL,
    /** One member. */
    ETCD,
    /** Three members. */
    ETCD_THREE,
    /** One server that requires a password. */
    POSTGRES,
    /** The same server behind PgBouncer in transaction mode. */
    POSTGRES_PGBOUNCER,
    /** A primary and a synchronous standby. */
    POSTGRES_STANDBY;

    /** Name in properties, reports and skipped tests, such as {@code redis-cluster}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether it belongs to every run, and not only to long ones. */
    public boolean isShort() {
        return this != CASSANDRA_THREE && this != CASSANDRA_TWO_DCS;
    }
}
