package io.revtree.benchmarks.comparison;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.net.URI;
import java.util.Map;

/** A process of {@code revtree serve} on RocksDB, without a login. It syncs each commit and logs each request, as by default. */
final class ComparedRevtree extends ComparedServer {

    private ComparedRevtree(int port) {
        super(port, Map.of());
    }

    static ComparedRevtree start(RevtreeJar jar, Testbed testbed) throws IOException, InterruptedException {
        CommandWorkloads.createStore(jar, testbed);
        Process server = jar.start(testbed, HEAP, "serve", "--no-login", "--listen", HOST + ":0");
        return new ComparedRevtree(URI.create(testbed.readLine(server, "revtree serve of " + jar.name()))
                .getPort());
    }

    @Override
    Request read(int unit) {
        return Request.get("/v1/tree" + JsonUnits.path(unit));
    }

    @Override
    Request write(int unit, long version) {
        return new Request("PUT", "/v1/tree" + JsonUnits.path(unit) + "?message=update", JsonUnits.unit(unit, version));
    }

    @Override
    long head() throws IOException, InterruptedException {
        return log("limit=1").get(0).getAsJsonObject().get("sequence").getAsLong();
    }

    @Override
    JsonArray history(int unit) throws IOException, InterruptedException {
        return log("limit=100&path=" + JsonUnits.path(unit));
    }

    private JsonArray log(String query) throws IOException, InterruptedException {
        return call(Request.get("/v1/log?" + query)).getAsJsonObject().getAsJsonArray("commits");
    }
}
