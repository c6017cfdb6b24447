package io.revtree.server;

import com.google.protobuf.Any;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TextFormat.ParseException;
import com.google.protobuf.util.JsonFormat;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A tree with deep merges whose listeners have routes five levels down, behind lists and an Any. */
final class GatewayTree {

    private static final FileDescriptor FILE = file();

    private GatewayTree() {}

    /** Serves an empty tree. */
    static ServedNetwork serve() {
        Schema schema = Schema.builder(FILE.findMessageTypeByName("Gateway"))
                .child("gateway.Gateway.listeners", "name")
                .deepMerge()
                .build();
        return new ServedNetwork(
                ServedNetwork.memory(),
                store -> ConfigRoot.builder(store, schema).create(DynamicMessage.getDefaultInstance(schema.root())),
                builder -> builder.withoutLogin("Anna"));
    }

    /** Returns a listener with routes, each written as its prefix and its cluster: {@code "/shop web"}. */
    static Message listener(String name, String... routes) {
        String list = Stream.of(routes)
                .map(route -> "{match: {prefix: '%s'}, cluster: '%s'}".formatted((Object[]) route.split(" ", 2)))
                .collect(Collectors.joining(","));
        String json = """
                {name: '%s', port: 443, filters: [{name: 'http', config: {
                  '@type': 'type.googleapis.com/gateway.Router',
                  hosts: [{name: 'www', domains: ['example.org'], routes: [%s]}]}}]}""".formatted(name, list);
        DynamicMessage.Builder listener = DynamicMessage.newBuilder(FILE.findMessageTypeByName("Listener"));
        try {
            JsonFormat.parser()
                    .usingTypeRegistry(JsonFormat.TypeRegistry.newBuilder()
                            .add(FILE.getMessageTypes())
                            .build())
                    .merge(json, listener);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(e);
        }
        return listener.build();
    }

    /** Commits a listener with these routes, and returns the URL of the commit's page. */
    static String commit(ConfigBranch branch, String author, String reason, String name, String... routes) {
        ConfigBranch signed =
                branch.with(CommitOptions.standard().author(author).message(reason));
        signed.put("/listeners/" + name, listener(name, routes));
        return "/commit/" + branch.head().commit().id();
    }

    private static FileDescriptor file() {
        try {
            return FileDescriptor.buildFrom(
                    TextFormat.parse("""
                    name: "gateway.proto" package: "gateway" syntax: "proto3" dependency: "google/protobuf/any.proto"
                    message_type { name: "Gateway"
                      field { name: "listeners" number: 1 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "Listener" } }
                    message_type { name: "Listener"
                      field { name: "name" number: 1 type: TYPE_STRING }
                      field { name: "port" number: 2 type: TYPE_UINT32 }
                      field { name: "filters" number: 3 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "Filter" } }
                    message_type { name: "Filter"
                      field { name: "name" number: 1 type: TYPE_STRING }
                      field { name: "config" number: 2 type: TYPE_MESSAGE type_name: ".google.protobuf.Any" } }
                    message_type { name: "Router"
                      field { name: "hosts" number: 1 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "Host" } }
                    message_type { name: "Host"
                      field { name: "name" number: 1 type: TYPE_STRING }
                      field { name: "domains" number: 2 label: LABEL_REPEATED type: TYPE_STRING }
                      field { name: "routes" number: 3 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "Route" } }
                    message_type { name: "Route"
                      field { name: "match" number: 1 type: TYPE_MESSAGE type_name: "Match" }
                      field { name: "cluster" number: 2 type: TYPE_STRING } }
                    message_type { name: "Match"
                      field { name: "prefix" number: 1 type: TYPE_STRING } }
                    """, FileDescriptorProto.class),
                    new FileDescriptor[] {Any.getDescriptor().getFile()});
        } catch (ParseException | DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }
}
