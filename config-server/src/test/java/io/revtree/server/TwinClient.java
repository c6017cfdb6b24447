package io.revtree.server;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthProto;
import io.grpc.protobuf.StatusProto;
import io.revtree.v1.TreeProtos;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A client that sends the requests of the table, over HTTP or gRPC, and returns all of each answer as text. */
final class TwinClient implements AutoCloseable {

    /** The methods of all gRPC services of a server, by the names that the table has. */
    @SuppressWarnings("deprecation") // the server also has the older version of reflection
    static final Map<String, Descriptors.MethodDescriptor> METHODS = Stream.of(
                    TreeProtos.getDescriptor(),
                    HealthProto.getDescriptor(),
                    io.grpc.reflection.v1.ServerReflectionProto.getDescriptor(),
                    io.grpc.reflection.v1alpha.ServerReflectionProto.getDescriptor())
            .flatMap(file -> file.getServices().stream())
            .flatMap(service -> service.getMethods().stream())
            .collect(Collectors.toMap(method -> fullName(method).replace("revtree.v1.Tree/", ""), method -> method));

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final URI server;
    private final Map<String, String> tokens;
    private final GrpcClient grpc;

    /** @param status that of HTTP, or the name of that of gRPC */
    record Answer(String status, String text) {

        boolean isSuccess() {
            return status.matches("[23]..|OK");
        }

        boolean isRefusal() {
            return status.matches("403|PERMISSION_DENIED");
        }

        boolean isCrash() {
            return status.matches("5..|INTERNAL|UNKNOWN|UNIMPLEMENTED|DATA_LOSS");
        }

        @Override
        public String toString() {
            return status + "\n" + text;
        }
    }

    TwinClient(URI server, Map<String, String> tokens) {
        this.server = server;
        this.tokens = tokens;
        this.grpc = GrpcClient.of(server);
    }

    private static String fullName(Descriptors.MethodDescriptor method) {
        return method.getService().getFullName() + "/" + method.getName();
    }

    /** @param head the position at which a watch ends */
    Answer send(String caller, RequestLine request, String head) {
        String login = "Bearer " + tokens.get(caller);
        try {
            return request.isGrpc()
                    ? call(grpc.with("authorization", login), request, head)
                    : http(login, request, head);
        } catch (IOException e) {
            throw new IllegalStateException(request.toString(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private Answer http(String login, RequestLine line, String head) throws IOException, InterruptedException {
        String body = line.value("body", "");
        HttpRequest.Builder request = HttpRequest.newBuilder()
                .timeout(Duration.ofMinutes(1))
                .method(line.method(), BodyPublishers.ofString(body))
                .header("Authorization", login);
        if (!body.isEmpty()) {
            request.header(
                    "Content-Type",
                    line.method().equals("PATCH") ? "application/merge-patch+json" : "application/json");
        }
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (Map.Entry<String, String> each : line.parameters()) {
            if (Character.isUpperCase(each.getKey().charAt(0))) {
                request.setHeader(each.getKey(), each.getValue());
            } else if (!each.getKey().equals("body")) {
                query.add(each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8));
            }
        }
        HttpResponse<InputStream> response =
                HTTP.send(request.uri(URI.create(server + line.path() + query)).build(), BodyHandlers.ofInputStream());
        StringBuilder text = new StringBuilder();
        response.headers().map().forEach((name, values) -> text.append(name + ": " + String.join(", ", values) + "\n"));
        try (DataInputStream in = new DataInputStream(response.body())) {
            if (text.indexOf("vnd.revtree.live") >= 0) {
                return new Answer("200", text + frame(in) + frame(in));
            }
            Stream<String> lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)).lines();
            boolean isWatch = text.indexOf("text/event-stream") >= 0;
            String answer = isWatch ? events(lines.iterator(), head) : lines.collect(Collectors.joining("\n"));
            DescribedAnswers.check(response, answer);
            text.append(answer);
        }
        return new Answer(String.valueOf(response.statusCode()), text.toString());
    }

    private static String frame(DataInputStream in) throws IOException {
        return (char) in.readByte() + new String(in.readNBytes(in.readInt()), StandardCharsets.ISO_8859_1);
    }

    /** Returns the events before the heart-beat at a position. Heart-beats come by the clock, and have a commit's id alone. */
    private static String events(Iterator<String> lines, String head) {
        StringBuilder events = new StringBuilder();
        StringBuilder event = new StringBuilder();
        while (lines.hasNext() && !event.toString().equals("id: " + head + "\n")) {
            String line = lines.next();
            event.append(line).append('\n');
            if (line.isEmpty()) {
                events.append(event.toString().matches("id: \\w+\n\n") ? "" : event);
                event.setLength(0);
            }
        }
        return events.toString();
    }

    private static Answer call(GrpcClient client, RequestLine line, String head) throws IOException {
        Descriptors.MethodDescriptor method = Objects.requireNonNull(METHODS.get(line.method()));
        Message request = message(method.getInputType(), line);
        StringBuilder text = new StringBuilder();
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            Context outer = call.attach();
            try {
                Iterator<Message> answers = client.streamService(
                        fullName(method), request, DynamicMessage.getDefaultInstance(method.getOutputType()));
                while (answers.hasNext()) {
                    String answer = Twin.PRINTER.print(answers.next());
                    text.append(answer.matches("\\{\"position\":\"\\w+\"}") ? "" : answer + "\n");
                    if (answer.equals("{\"position\":\"" + head + "\"}") || line.names("health")) {
                        break;
                    }
                }
            } finally {
                call.detach(outer);
            }
            return new Answer("OK", text.toString());
        } catch (StatusRuntimeException e) {
            return new Answer(
                    e.getStatus().getCode().name(),
                    text + Twin.PRINTER.print(Objects.requireNonNull(StatusProto.fromThrowable(e))));
        }
    }

    private static Message message(Descriptors.Descriptor type, RequestLine line) throws IOException {
        JsonObject json = new JsonObject();
        for (Map.Entry<String, String> each : line.parameters()) {
            String name = each.getKey();
            JsonElement value = each.getValue().startsWith("{")
                    ? JsonParser.parseString(each.getValue())
                    : new JsonPrimitive(each.getValue());
            if (Objects.requireNonNull(type.findFieldByName(name), name).isRepeated()) {
                json.asMap()
                        .computeIfAbsent(name, none -> new JsonArray())
                        .getAsJsonArray()
                        .add(value);
            } else {
                json.add(name, value);
            }
        }
        Message.Builder message = DynamicMessage.newBuilder(type);
        JsonFormat.parser().usingTypeRegistry(Twin.TYPES).merge(json.toString(), message);
        return message.build();
    }

    @Override
    public void close() {
        grpc.close();
    }
}
