package io.revtree.benchmarks;

import io.revtree.store.StoreUrl;

/** Networked engine of a store, with the client library that is used. */
enum Engine {
    REDIS_LETTUCE("Redis by Lettuce"),
    REDIS_JEDIS("Redis by Jedis"),
    ETCD("etcd"),
    CONSUL("Consul"),
    CASSANDRA("Cassandra"),
    POSTGRES("PostgreSQL");

    private final String label;

    Engine(String label) {
        this.label = label;
    }

    /** Returns the name for the table of results. */
    String label() {
        return label;
    }

    boolean isRedis() {
        return this == REDIS_LETTUCE || this == REDIS_JEDIS;
    }

    /**
     * Returns the engine of a store URL.
     *
     * @throws IllegalArgumentException if there is no raw client for it
     */
    static Engine of(StoreUrl url) {
        return switch (url.scheme()) {
            case "redis" -> url.option("client", "jedis").equals("jedis") ? REDIS_JEDIS : REDIS_LETTUCE;
            case "etcd" -> ETCD;
            case "consul" -> CONSUL;
            case "cassandra" -> CASSANDRA;
            case "postgresql", "postgres" -> POSTGRES;
            default ->
                throw new IllegalArgumentException(url
                        + "  has no raw client to compare with; use redis:, etcd:, consul:, cassandra: or postgresql:, and separate"
                        + " several URLs (not hosts) by commas");
        };
    }
}
