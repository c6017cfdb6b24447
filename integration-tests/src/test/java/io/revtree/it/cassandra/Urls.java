package io.revtree.it.cassandra;

import io.revtree.store.StoreUrl;

/** Changes the URLs of test servers, and opens sessions without a store. */
final class Urls {

    private Urls() {}

    static String withKeyspace(String url, String keyspace) {
        return url.replaceFirst("(//[^/]+/)[^/?]+", "$1" + keyspace);
    }

    static String withUser(String url, String userAndPassword) {
        return url.replaceFirst("//([^@/]*@)?", "//" + userAndPassword + "@");
    }

    static String keyspace(String url) {
        return StoreUrl.parse(url).path().substring(1);
    }
}
