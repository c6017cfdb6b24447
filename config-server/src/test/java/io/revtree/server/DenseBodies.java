package io.revtree.server;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.DescriptorProtos.SourceCodeInfo;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.Value;
import io.revtree.examples.access.Action;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Flow;
import io.revtree.examples.access.Note;
import io.revtree.examples.access.Port;
import io.revtree.server.http.Reply;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.Condition;
import io.revtree.v1.TreeProtos.Edit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Requests to the example network that need as much memory as they can for their size. */
final class DenseBodies {

    private static final String GRPC_COMMIT = "/revtree.v1.Tree/Commit";

    private static final String DEVICE = "/devices/olt-01";
    private static final String ADAPTER = "/adapters/a";

    private DenseBodies() {}

    /**
     * Kind of a request.
     *
     * @param body returns the body with a number of values; for gRPC, the message without its header
     */
    record Shape(String name, String method, String path, String type, IntFunction<byte[]> body) {

        boolean isGrpc() {
            return path.equals(GRPC_COMMIT);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static List<Shape> all() {
        String list = "{\"id\":\"a\",\"vendor_settings\":{\"@type\":\"x/google.protobuf.ListValue\",\"value\":[%s]}}";
        String put = "{\"edits\":[{\"op\":\"put\",\"path\":\"%s\",\"depth\":\"all\",\"value\":%s}]}";
        String patch = "{\"edits\":[{\"op\":\"patch\",\"path\":\"%s\",\"value\":%s}]}";
        String labels = "{\"labels\":{%s}}";
        return List.of(
                json("zeros", "PATCH", "/v1/tree" + ADAPTER, list, i -> "0"),
                json("zeros in a commit", "POST", "/v1/commits", patch.formatted(ADAPTER, list), i -> "0"),
                json("empty objects", "PATCH", "/v1/tree" + ADAPTER, list, i -> "{}"),
                json("nested lists", "PUT", "/v1/tree" + ADAPTER, list, i -> "[[[[[[[[0]]]]]]]]"),
                json("nested objects", "PATCH", "/v1/tree" + ADAPTER, list, i -> "{\"\":{\"\":{\"\":0}}}"),
                json(
                        "doubled members",
                        "PUT",
                        "/v1/tree" + ADAPTER,
                        list.formatted("[".repeat(400) + "%s" + "]".repeat(400)),
                        i -> "{\"\":0,\"\":0}"),
                json("empty children", "PUT", "/v1/tree/?depth=all", network("\"notes\":[%s]"), i -> "{}"),
                json(
                        "children with keys",
                        "POST",
                        "/v1/commits",
                        put.formatted(DEVICE, "{\"id\":\"olt-01\",\"ports\":[%s]}"),
                        i -> "{\"port_no\":" + i + "}"),
                json(
                        "grandchildren",
                        "POST",
                        "/v1/commits",
                        put.formatted("/", network("")),
                        i -> "{\"id\":\"" + i + "\",\"ports\":[{}]}"),
                json("map entries", "PATCH", "/v1/tree" + DEVICE, labels, i -> "\"" + i + "\":\"\""),
                json(
                        "members of a Struct",
                        "PATCH",
                        "/v1/tree" + ADAPTER,
                        list.formatted("{%s}"),
                        i -> "\"" + i + "\":0"),
                json("short texts", "PATCH", "/v1/tree" + ADAPTER, "{\"config\":{\"endpoints\":[%s]}}", i -> "\"a\""),
                shape(
                        "encoded fields",
                        "PATCH",
                        "/v1/tree" + DEVICE,
                        n -> "{\"@unknown\":\""
                                + Base64.getEncoder()
                                        .encodeToString(unknownFields(n).toByteArray()) + "\"}"),
                text("one text", "/v1/tree" + DEVICE, "PATCH", "{\"vendor\":\"%s\"}"),
                text("one wide text", "/v1/commits", "POST", patch.formatted(DEVICE, "{\"vendor\":\"€%s\"}")),
                grpc(
                        "empty edits",
                        n -> CommitRequest.newBuilder().addAllEdits(Collections.nCopies(n, Edit.getDefaultInstance()))),
                grpc(
                        "conditions",
                        n -> patch(DEVICE, Device.newBuilder().setVlan(n).build())
                                .addAllRequire(Collections.nCopies(
                                        n, Condition.newBuilder().setPath("/").build()))),
                grpc(
                        "unknown fields",
                        n -> edit(Edit.newBuilder()
                                .setPath(DEVICE)
                                .setPut(any(
                                        Device.getDescriptor(),
                                        Device.newBuilder()
                                                .setId("olt-01")
                                                .build()
                                                .toByteString()
                                                .concat(unknownFields(n)))))),
                grpc(
                        "empty messages",
                        n -> edit(Edit.newBuilder()
                                .setPath(DEVICE + "/flows/0")
                                .setPut(Any.pack(Flow.newBuilder()
                                        .addAllActions(Collections.nCopies(n, Action.getDefaultInstance()))
                                        .build())))),
                grpc(
                        "empty child messages",
                        n -> putAll(
                                "/",
                                SmallHeapServer.NETWORK.toBuilder()
                                        .addAllNotes(Collections.nCopies(n, Note.getDefaultInstance()))
                                        .build())),
                grpc(
                        "child messages with keys",
                        n -> putAll(
                                DEVICE,
                                Device.newBuilder()
                                        .setId("olt-01")
                                        .addAllPorts(IntStream.range(0, n)
                                                .mapToObj(i -> Port.newBuilder()
                                                        .setPortNo(i)
                                                        .build())
                                                .toList())
                                        .build())),
                grpc(
                        "grandchildren",
                        n -> putAll(
                                "/",
                                SmallHeapServer.NETWORK.toBuilder()
                                        .addAllDevices(IntStream.range(0, n)
                                                .mapToObj(i -> Device.newBuilder()
                                                        .setId("" + i)
                                                        .addPorts(Port.getDefaultInstance())
                                                        .build())
                                                .toList())
                                        .build())),
                grpc(
                        "entries",
                        n -> patch(
                                DEVICE,
                                Device.newBuilder()
                                        .putAllLabels(IntStream.range(0, n)
                                                .boxed()
                                                .collect(Collectors.toMap(String::valueOf, i -> "")))
                                        .build())),
                grpc(
                        "values in an Any",
                        n -> settings(ListValue.newBuilder()
                                .addAllValues(Collections.nCopies(
                                        n, Value.newBuilder().setBoolValue(true).build()))
                                .build())),
                grpc(
                        "packed numbers",
                        n -> settings(SourceCodeInfo.Location.newBuilder()
                                .addAllPath(Collections.nCopies(n, 200))
                                .build())),
                grpc(
                        "one long field",
                        n -> patch(
                                DEVICE,
                                Device.newBuilder()
                                        .setVendor("€" + "x".repeat(100 * n))
                                        .build())));
    }

    private static String network(String more) {
        return "{\"adapters\":[{\"id\":\"a\"}],\"devices\":[{\"id\":\"olt-01\"}%s}"
                .formatted(more.isEmpty() ? ",%s]" : "]," + more);
    }

    private static Shape json(String name, String method, String path, String around, IntFunction<String> value) {
        return shape(
                name,
                method,
                path,
                n -> around.formatted(IntStream.range(0, n).mapToObj(value).collect(Collectors.joining(","))));
    }

    private static Shape text(String name, String path, String method, String around) {
        return shape(name, method, path, n -> around.formatted("x".repeat(100 * n)));
    }

    private static Shape shape(String name, String method, String path, IntFunction<String> body) {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : Reply.JSON;
        return new Shape(name, method, path, type, n -> body.apply(n).getBytes(StandardCharsets.UTF_8));
    }

    private static Shape grpc(String name, IntFunction<CommitRequest.Builder> request) {
        return new Shape(
                "gRPC: " + name,
                "POST",
                GRPC_COMMIT,
                "application/grpc",
                n -> request.apply(n).build().toByteArray());
    }

    private static CommitRequest.Builder edit(Edit.Builder edit) {
        return CommitRequest.newBuilder().addEdits(edit);
    }

    private static CommitRequest.Builder patch(String path, Message value) {
        return edit(Edit.newBuilder().setPath(path).setPatch(Any.pack(value)));
    }

    private static CommitRequest.Builder putAll(String path, Message value) {
        return edit(Edit.newBuilder().setPath(path).setPutAll(Any.pack(value)));
    }

    private static CommitRequest.Builder settings(Message value) {
        return putAll(
                ADAPTER,
                Adapter.newBuilder()
                        .setId("a")
                        .setVendorSettings(Any.pack(value))
                        .build());
    }

    static Any any(Descriptor type, ByteString value) {
        return Any.newBuilder()
                .setTypeUrl("x/" + type.getFullName())
                .setValue(value)
                .build();
    }

    /** Returns fields that no type has, each with a number of its own. */
    static ByteString unknownFields(int count) {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            for (int i = 0; i < count; i++) {
                out.writeInt32(20_000 + i, 200);
            }
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteString();
    }
}
