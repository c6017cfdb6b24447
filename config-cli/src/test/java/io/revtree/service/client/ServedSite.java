package io.revtree.service.client;

import com.google.protobuf.Any;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.Timestamp;
import com.google.protobuf.Value;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.server.RevtreeServer;
import io.revtree.server.TestServers;
import io.revtree.service.TreeService;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** A tree in memory with odd types, the service on it, and a server with a client. */
final class ServedSite implements AutoCloseable {

    static final Schema FIRST = schema("text", "", "Extra");

    /** A schema with another type for an Any. */
    static final Schema WITH_OTHER_ANY = schema("text", "", "Other");

    /** A schema in which a field has another name, and there is one more. */
    static final Schema RENAMED = schema("title", "field { name: 'owner' number: 20 type: TYPE_STRING }", "Extra");

    static final WriteOptions COMMIT = new WriteOptions(null, false, null, Choices.NONE, 1_000, null);
    static final WriteOptions DRY_RUN = new WriteOptions(null, true, null, Choices.NONE, Integer.MAX_VALUE, null);

    private static final AtomicInteger NAMES = new AtomicInteger();

    final KvStore store = KvStores.open("memory:client-" + NAMES.incrementAndGet());
    final List<String> warnings = new CopyOnWriteArrayList<>();
    final ConfigRoot root;
    final TreeService local;
    final RevtreeServer server;
    final ServerClient remote;

    ServedSite() {
        this(builder -> builder.withoutLogin("anna"));
    }

    ServedSite(UnaryOperator<RevtreeServer.Builder> settings) {
        ConfigRoot.builder(store, FIRST)
                .create(DynamicMessage.getDefaultInstance(FIRST.root()))
                .close();
        root = ConfigRoot.builder(store)
                .check((commit, out) -> {
                    if (commit.after().exists("/items/forbidden")) {
                        out.add("/items/forbidden", "id", "names", "choose another id");
                    }
                })
                .load();
        local = new RootService(root, false).as("anna");
        try {
            server = settings.apply(TestServers.builder(root).port(0)).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        remote = ServerClient.connect(server.uri().toString(), () -> null, warnings::add);
    }

    private static Schema schema(String text, String more, String inAny) {
        try {
            FileDescriptorProto site = TextFormat.parse("""
                    name: "site.proto" syntax: "proto3"
                    dependency: ["google/protobuf/any.proto", "google/protobuf/struct.proto", "google/protobuf/timestamp.proto"]
                    message_type { name: "Site"
                      field { name: "items" number: 1 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: ".Item" }
                      field { name: "notes" number: 2 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: ".Item" }
                      field { name: "single" number: 3 type: TYPE_MESSAGE type_name: ".Item" } }
                    message_type { name: "Item"
                      field { name: "id" number: 1 type: TYPE_STRING }
                      field { name: "%s" number: 2 type: TYPE_STRING }
                      field { name: "ratio" number: 3 type: TYPE_DOUBLE }
                      field { name: "n" number: 4 type: TYPE_UINT64 }
                      field { name: "any" number: 5 type: TYPE_MESSAGE type_name: ".google.protobuf.Any" }
                      field { name: "free" number: 6 type: TYPE_MESSAGE type_name: ".google.protobuf.Value" }
                      field { name: "time" number: 7 type: TYPE_MESSAGE type_name: ".google.protobuf.Timestamp" }
                      field { name: "parts" number: 8 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: ".Item" }
                      %s }
                    """.formatted(text, more), FileDescriptorProto.class);
            FileDescriptorProto extra = TextFormat.parse("""
                    name: "%1$s.proto" syntax: "proto3"
                    message_type { name: "%1$s" field { name: "note" number: 1 type: TYPE_STRING } }
                    """.formatted(inAny), FileDescriptorProto.class);
            FileDescriptor[] imports = {
                Any.getDescriptor().getFile(),
                Value.getDescriptor().getFile(),
                Timestamp.getDescriptor().getFile()
            };
            return Schema.builder(FileDescriptor.buildFrom(site, imports).findMessageTypeByName("Site"))
                    .child("Site.items", "id")
                    .child("Site.notes")
                    .child("Site.single")
                    .child("Item.parts", "id")
                    .anyTypes(FileDescriptorSet.newBuilder().addFile(extra).build())
                    .build();
        } catch (TextFormat.ParseException | DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Commits a schema on a branch, as another program does. */
    void upgrade(String branch, Schema schema) {
        try (ConfigRoot other = ConfigRoot.builder(store, schema).branch(branch).load()) {
            var _ = other.upgradeSchema("upgrade");
        }
    }

    /** Adds items with nothing but their ids, in one commit. */
    void add(String... ids) {
        Edit[] edits = Arrays.stream(ids)
                .map(id -> new Edit.Add("/items", item(local, id), false))
                .toArray(Edit[]::new);
        var _ = local.head(null).write(Write.Edits.of(edits), COMMIT);
    }

    void assign(String branch, String path, String assignment) {
        var _ = local.head(branch).write(assigning(path, assignment), COMMIT);
    }

    static Write assigning(String path, String assignment) {
        return Write.Edits.of(new Edit.Update(path, new Patch.Assigned(List.of(assignment))));
    }

    static Message item(TreeService service, String id) {
        Descriptor type = service.head(null).place("/single").type();
        return DynamicMessage.newBuilder(type)
                .setField(type.findFieldByName("id"), id)
                .build();
    }

    @Override
    public void close() {
        remote.close();
        server.close();
        root.close();
        store.close();
    }
}
