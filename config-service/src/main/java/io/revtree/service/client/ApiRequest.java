package io.revtree.service.client;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.revtree.service.bind.RecordType;
import io.revtree.service.operation.Operation;
import io.revtree.service.operation.OperationType;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** One request to the HTTP API, while it is put together. Not thread-safe. */
final class ApiRequest {

    private final String method;
    private final String route;
    private final StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    private final Map<String, String> headers = new LinkedHashMap<>();
    private final Map<String, String> parameters = new HashMap<>();
    private byte[] body = {};
    private boolean isHarmless;
    private boolean hasTimeout = true;

    ApiRequest(String method, String route) {
        this.method = method;
        this.route = route;
    }

    static ApiRequest get(String route) {
        return new ApiRequest("GET", route);
    }

    /** Returns the request of an operation. A parameter in its path must need no escapes. */
    static ApiRequest of(Operation<?> operation) {
        OperationType type = new OperationType(operation.getClass());
        Map<String, List<String>> parameters = RecordType.parameters(operation);
        List<String> inPath = parameters.remove(type.pathParameter());
        String path = type.served().path();
        String route = inPath == null ? path : path.replace("{" + type.pathParameter() + "}", inPath.get(0));
        ApiRequest request = new ApiRequest(type.served().method(), route);
        List<String> inBody = parameters.remove(type.bodyParameter());
if (inBody != null) { JsonObject json = new JsonObject(); json.addProperty(type.bodyParameter(), inBody.get(0)); request.body(json.toString()); }
parameters.forEach(request::withEach);
        return request;
    }

    /** Adds the components of a record as parameters. */
    ApiRequest withAll(Record parameters) {
        RecordType.parameters(parameters).forEach(this::withEach);
        return this;
    }

    /** Adds a parameter, unless its value is null. */
    ApiRequest with(String name, @Nullable Object value) {
        if (value != null) {
            parameters.put(name, value.toString());
            query.add(name + "=" + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8));
        }
        return this;
    }

    /** Adds a parameter once for each value. */
    ApiRequest withEach(String name, List<String> values) {
        values.forEach(value -> with(name, value));
        return this;
    }

    /** Adds a parameter that is false by default. */
    ApiRequest flag(String name, boolean isSet) {
        return isSet ? with(name, true) : this;
    }

    ApiRequest header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    ApiRequest body(String json) {
        body = json.getBytes(StandardCharsets.UTF_8);
        return header("Content-Type", "application/json");
    }

    /** Sets a body of plain bytes, for a request that changes nothing. */
    ApiRequest harmlessBody(ByteString bytes) {
        body = bytes.toByteArray();
        isHarmless = true;
        return header("Content-Type", "application/octet-stream");
    }

    /** Lets the answer take any time, for a request that reads a whole tree and may find nothing to send. */
    ApiRequest withoutTimeout() {
        hasTimeout = false;
        return this;
    }

    boolean hasTimeout() {
        return hasTimeout;
    }

    String route() {
        return route;
    }

    String method() {
        return method;
    }

    /** Returns the route with the query. */
    String target() {
        return route + query;
    }

    /** Returns the last value of a parameter; empty if there is none. */
    String parameter(String name) {
        return parameters.getOrDefault(name, "");
    }

    Map<String, String> headers() {
        return headers;
    }

    byte[] body() {
        return body;
    }

    /** Returns whether the request can change the tree, so that a lost answer leaves its outcome unknown. */
    boolean isWrite() {
        return !isHarmless && !method.equals("GET") && !parameters.containsKey("dry_run");
    }
}
