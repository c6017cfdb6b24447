package io.revtree.benchmarks.comparison;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.revtree.benchmarks.HttpLoad;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;

/** An HTTP server on the loopback address with all {@link JsonUnits}, and the workloads for it. Not thread-safe. */
abstract class ComparedServer {

    static final String HOST = "127.0.0.1";
    static final String HEAP = "-Xmx1g";

    private static final String JSON = "application/json";
    private static final int TURN_MILLIS = 700;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final InetSocketAddress address;
    private final Map<String, String> headers;
    private long version;

    /** A request, whose body is JSON or empty. */
    record Request(String method, String path, String body) {

        static Request get(String path) {
            return new Request("GET", path, "");
        }
    }

    ComparedServer(int port, Map<String, String> headers) {
        this.address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        this.headers = headers;
    }

    final String url() {
        return "http://" + HOST + ":" + address.getPort();
    }

    abstract Request read(int unit);

    /** Returns the request that replaces a record in a commit of its own. */
    abstract Request write(int unit, long version);

    /** Asks the server for the number of its newest commit. */
    abstract long head() throws IOException, InterruptedException;

    /** Asks the server for the commits that changed a record. */
    abstract JsonArray history(int unit) throws IOException, InterruptedException;

    /** Makes commits on a new server, of which ten change the first record. A turn asks once for the history of that record. */
    final Workload histories(int commits) throws IOException, InterruptedException {
        for (int i = 0; i < commits; i++) {
            call(write(i % (commits / 10) == 0 ? 0 : JsonUnits.scattered(i), ++version));
        }
        return () -> {
            call(write(1, ++version)); // a new head, for which no answer is cached
            long began = System.nanoTime();
            Workload.expect(
                    "commits of the record, with its import", 11, history(0).size());
            return 1e9 / (System.nanoTime() - began);
        };
    }

    final Workload reads(int connections) {
        HttpLoad load = new HttpLoad(
                address,
                number -> text(read(JsonUnits.scattered(number))),
                number -> JsonUnits.id(JsonUnits.scattered(number)));
        while (load.answered() < JsonUnits.COUNT) { // fills the cache of a slower server too
            load.run(32, TURN_MILLIS);
        }
        return () -> turn(load, connections);
    }

    final Workload commits(int connections) {
        HttpLoad load =
                new HttpLoad(address, number -> text(write(JsonUnits.scattered(number), ++version)), number -> "");
        return () -> {
            long before = head();
            double perSecond = turn(load, connections);
            Workload.expect("new commits", load.answered(), head() - before);
            return perSecond;
        };
    }

    private static double turn(HttpLoad load, int connections) {
        load.reset();
        load.run(connections, TURN_MILLIS);
        return load.perSecond();
    }

    private String text(Request request) {
        StringBuilder text =
                new StringBuilder(HttpLoad.request(request.method(), request.path(), JSON, request.body()));
        headers.forEach((name, value) -> text.insert(text.indexOf("\r\n"), "\r\n" + name + ": " + value));
        return text.toString();
    }

    /** Sends one request, which must succeed, and returns the answer. */
    final JsonElement call(Request request) throws IOException, InterruptedException {
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(url() + request.path()))
                .method(request.method(), HttpRequest.BodyPublishers.ofString(request.body()))
                .header("Content-Type", JSON)
                .timeout(Duration.ofMinutes(1));
        headers.forEach(builder::header);
        HttpResponse<String> answer = client.send(builder.build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() / 100 != 2) {
            throw new IllegalStateException(answer + ": " + answer.body());
        }
        return JsonParser.parseString(answer.body());
    }
}
