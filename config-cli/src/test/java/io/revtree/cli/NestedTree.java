package io.revtree.cli;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.cli.proto.Protoc;
import io.revtree.cli.proto.SchemaSources;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.yaml.YamlText;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A tree with one listener, whose values lie in lists, maps, a Struct and an Any. */
final class NestedTree {

    static final String WEB = "/listeners/web";

    private static final String PROTO = """
            syntax = "proto3";
            import "google/protobuf/any.proto";
            import "google/protobuf/duration.proto";
            import "google/protobuf/struct.proto";
            import "revtree/options.proto";
            message Gateway {
              repeated Listener listeners = 1 [(revtree.child_node) = {key: "name"}];
              repeated Route spares = 2 [(revtree.child_node) = {}];
            }
            message Listener {
              string name = 1; uint32 port = 2; repeated Route routes = 3; repeated string domains = 4;
              map<string, string> labels = 5; google.protobuf.Struct values = 6; google.protobuf.Any config = 7;
              map<int32, Route> fallbacks = 8; repeated Route probes = 9 [(revtree.child_node) = {key: "name"}];
            }
            message Router { string stat_prefix = 1; repeated Route routes = 2; map<string, string> headers = 3; }
            message Route {
              string name = 1; Match match = 2; oneof action { string cluster = 3; Match redirect = 4; }
              google.protobuf.Duration timeout = 5;
            }
            message Match { string prefix = 1; }
            """;

    private static final String START = """
            listeners:
            - name: web
              routes:
              - {name: api, match: {prefix: /api}, cluster: a}
              - {name: shop, match: {prefix: /shop}, cluster: b}
              - {name: rest, match: {prefix: /}, cluster: b}
              domains: [example.org]
              values: {image: {tag: v0}, none: null}
              config: {"@type": type.googleapis.com/Router, stat_prefix: in, routes: [{name: x, cluster: c}]}
            - name: admin
            spares: [{name: one}, {name: two}]
            """;

    static final Schema SCHEMA = compiled();

    private NestedTree() {}

    private static Schema compiled() {
        try {
            Path source = Files.createTempFile("gateway", ".proto");
            try {
                Files.writeString(source, PROTO);
                return Schema.of(new SchemaSources(new Protoc(Map.of())).read(List.of(source), List.of()), "Gateway");
            } finally {
                Files.delete(source);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates the tree in a store, which stays open while the commands run. */
    static CommandLineRun create(Path folder, String url, KvStore store) {
        Message start = new JsonCodec(SCHEMA.root()).read(new YamlText(START), SCHEMA.root());
        ConfigRoot.builder(store, SCHEMA).create(start).close();
        return new CommandLineRun(folder).with("REVTREE_STORE", url);
    }
}
