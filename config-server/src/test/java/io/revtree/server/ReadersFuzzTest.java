package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import io.revtree.Schema;
import io.revtree.server.DenseBodies.Shape;
import io.revtree.server.grpc.MessageCost;
import io.revtree.server.http.JsonCost;
import io.revtree.server.transport.SchemaCosts;
import io.revtree.store.KvStore;
import io.revtree.v1.TreeProtos;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random parameters and frames, which are answered or refused, but never with a fault of the server. The properties
 */
@Tag("ci")
class ReadersFuzzTest {

    private static final long SEED = Long.getLong("revtree.seed", 1);
    private static final int ROUNDS = 125 * Integer.getInteger("revtree.rounds", 1);

    private static final List<String> WORDS = List.of(
            "",
            "/",
            "/devices",
            "/devices/*",
            "/devices/olt-01",
            "/**",
            "/notes/0",
            "main",
            "main~1",
            "main~99999999999",
            "main^2",
            "x",
            "true",
            "all",
            "0",
            "-1",
            "1000",
            "2147483648",
            "vlan=7",
            "=",
            "ours",
            "theirs:/devices",
            "\0",
            "\n",
            "€",
            "..",
            "%",
            "%zz",
            "/devices/%",
            "a,b",
            "@",
            "00".repeat(32),
            "x".repeat(300));

    /** Requests, each with the parameters that it knows. */
    private static final List<String> ROUTES = List.of(
            "GET /v1/tree path at depth limit after begins",
            "GET /v1/tree/devices at depth limit after begins",
            "GET /v1/log path at limit",
            "GET /v1/diff from to path",
            "GET /v1/blame path at",
            "GET /v1/find pattern where at limit after",
            "GET /v1/schema path format at",
            "HEAD /v1/watch pattern from branch",
            "GET /login code",
            "PUT /v1/tags name at",
            "PUT /v1/branches name at",
            "DELETE /v1/tags name",
            "DELETE /v1/tree/devices/olt-02 message branch dry_run",
            "POST /v1/merge rev take branch message dry_run",
            "POST /v1/revert rev take dry_run",
            "POST /v1/cherry-pick rev take dry_run",
            "POST /v1/restore path rev base dry_run");

    private final Random random = new Random(SEED);

    /** Another store than that of the tree, which the frames would damage. */
    private final KvStore served = ServedNetwork.memory();

    private final ServedNetwork network =
            new ServedNetwork(builder -> builder.withoutLogin("anna").store(served));

    @AfterEach
    void close() {
        network.close();
        served.close();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns the bytes with up to three changes. */
    private byte[] mutated(byte[] original) {
        byte[] bytes = original.clone();
        for (int left = random.nextInt(4); left > 0 && bytes.length > 0; left--) {
            int at = random.nextInt(bytes.length);
            switch (random.nextInt(6)) {
                case 0 -> bytes = Arrays.copyOf(bytes, at);
                case 1 -> bytes = Arrays.copyOf(bytes, bytes.length + at);
                case 2 ->
                    bytes[at] = (byte) any(List.of(0, 0x7f, 0x80, 0xff, 0x0b, 0x0c, 0x22, 0x5c))
                            .intValue();
                default -> bytes[at] ^= (byte) (1 << random.nextInt(8));
            }
        }
        return bytes;
    }

    private static String described(String target, byte[] body) {
        return "seed " + SEED + ": " + target + " " + HexFormat.of().formatHex(body);
    }

    @Test
    void parameters() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            List<String> route = List.of(any(ROUTES).split(" ", -1));
            StringBuilder line = new StringBuilder(route.get(0) + " " + route.get(1) + "?");
            for (String name : route.subList(2, route.size())) {
                if (random.nextInt(3) == 0 || name.equals(route.get(2))) {
                    String word = random.nextInt(4) == 0 ? any(WORDS) + any(WORDS) : any(WORDS);
                    line.append(name).append('=');
                    line.append(word.matches("[!-~]*") ? word : URLEncoder.encode(word, StandardCharsets.UTF_8));
                    line.append('&');
                }
            }
            line.setLength(line.length() - (random.nextInt(20) == 0 ? 0 : 1));
            try (RawConnection client = new RawConnection(network.server.uri())) {
                assertThat(client.request(line.toString()).status())
                        .as("seed %d: %s", SEED, line)
                        .isLessThan(500);
            }
        }
    }

    private byte[] message(MethodDescriptor method) {
        if (method.getName().equals("Commit")) {
            return any(DenseBodies.all().stream().filter(Shape::isGrpc).toList())
                    .body()
                    .apply(random.nextInt(3) == 0 ? 500 : 2);
        }
        DynamicMessage.Builder message = DynamicMessage.newBuilder(method.getInputType());
        for (FieldDescriptor field : method.getInputType().getFields()) {
            Object value = switch (field.getJavaType()) {
                case STRING -> any(WORDS);
                case INT -> any(List.of(-2, -1, 1, Integer.MAX_VALUE));
                case BOOLEAN -> true;
                default -> null;
            };
            if (value != null && (field.getIndex() == 0 || random.nextInt(3) == 0)) {
                message.setField(field, field.isRepeated() ? List.of(value) : value);
            }
        }
        return message.build().toByteArray();
    }

    private static byte[] gzipped(byte[] message) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(message);
        }
        return bytes.toByteArray();
    }

    @Test
    void grpcFrames() throws IOException {
        List<MethodDescriptor> methods = TreeProtos.getDescriptor().findServiceByName("Tree").getMethods().stream()
                .filter(method -> !method.getName().equals("Watch"))
                .toList();
        MethodDescriptor commit = methods.get(0).getService().findMethodByName("Commit");
        for (int round = 0; round < ROUNDS; round++) {
            MethodDescriptor method = random.nextInt(4) == 0 ? commit : any(methods);
            byte[] message = random.nextBoolean() ? message(method) : mutated(message(method));
            boolean isCompressed = random.nextInt(4) == 0;
            byte[] content = isCompressed ? gzipped(message) : message;
            byte[] frame = ByteBuffer.allocate(5 + content.length)
                    .put((byte) (isCompressed ? 1 : 0))
                    .putInt(content.length)
                    .put(content)
                    .array();
            byte[] body = random.nextInt(3) == 0 ? mutated(frame) : frame;
            String path = random.nextInt(8) > 0
                    ? "/revtree.v1.Tree/" + method.getName()
                    : any(List.of(
                            "/grpc.health.v1.Health/Check",
                            "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo"));

            // Only the library sees the frames of reflection. It answers a broken one with INTERNAL or UNKNOWN, or
            // aborts the stream.
            boolean isForLibrary = path.contains("Reflection") && !Arrays.equals(body, frame);

            // HTTP/1.1 has the status as text, in the headers or in the trailers.
            try (RawConnection client = new RawConnection(network.server.uri())) {
                client.request(
                                "POST " + path,
                                "Content-Type: application/grpc",
                                "grpc-encoding: gzip",
                                "Content-Length: " + body.length)
                        .send(body)
                        .readTo("grpc-status: ");
                assertThat(client.readTo("\r\n").strip())
                        .as(described(path, body))
                        .isNotIn(isForLibrary ? List.of("14", "15") : List.of("2", "13", "14", "15"));
            } catch (EOFException e) {
                assertThat(isForLibrary).as("%s: %s", described(path, body), e).isTrue();
            }
        }
    }

    @Test
    void framesOfTheStore() {
        String id = "11".repeat(32);
        String name = "00000007" + "68656164732f78";
        String blobs = "00000001" + id + "000000020102";
        String move = name + "ffffffff" + "0000000101";
        List<List<String>> requests = List.of(
                List.of("limits", ""),
                List.of("read", "00000001" + id),
                List.of("write", blobs),
                List.of("delete", "0000000000000001" + "00000001" + id),
                List.of("ref", name),
                List.of("refs", name),
                List.of("move", move),
                List.of("publish", blobs + move),
                List.of("unknown", name));
        for (int round = 0; round < ROUNDS; round++) {
            List<String> valid = any(requests);
            byte[] body = mutated(HexFormat.of().parseHex(valid.get(1)));
            HttpRequest.BodyPublisher whole = BodyPublishers.ofByteArray(body);

            HttpResponse<String> answer = network.send(network.to("/v1/store/" + valid.get(0))
                    .version(HttpClient.Version.HTTP_1_1)
                    .timeout(Duration.ofMinutes(1))
                    .POST(random.nextBoolean() ? whole : BodyPublishers.fromPublisher(whole)));

            assertThat(answer.statusCode()).as(described(valid.get(0), body)).isLessThan(500);
            assertThat(answer.body()).as(described(valid.get(0), body)).isNotEmpty();
        }
    }

    @Test
    void theScansEndWithACostThatFollowsTheLength() {
        SchemaCosts types = new SchemaCosts(Schema.of(SmallHeapServer.NETWORK));
        List<Shape> shapes = DenseBodies.all();
        for (int round = 0; round < 20 * ROUNDS; round++) {
            Shape shape = any(shapes);
            byte[] body = mutated(shape.body().apply(random.nextInt(5)));

            long cost = shape.isGrpc()
                    ? MessageCost.of(body, 0, TreeProtos.CommitRequest.getDescriptor(), types::named)
                    : JsonCost.of(body, types);

            assertThat(cost).as(() -> described(shape.name(), body)).isBetween(0L, 2_000L * (body.length + 1));
        }
    }
}
