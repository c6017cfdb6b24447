package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/** A tree whose devices have a field of each kind, for conditions and tables. */
final class FleetTree {

    private static final String SCHEMA = """
            syntax = "proto3";
            import "buf/validate/validate.proto";
            import "google/protobuf/duration.proto";
            import "google/protobuf/struct.proto";
            import "google/protobuf/timestamp.proto";
            import "google/protobuf/wrappers.proto";
            import "revtree/options.proto";
            import "revtree/rules.proto";
            message Fleet {
              repeated Dev devs = 1 [(revtree.child_node) = {key: "name"}];
              repeated Bgp peers = 2 [(revtree.child_node) = {}];
            }
            enum Role { NONE = 0; SPINE = 1; LEAF = 2; }
            message Bgp { uint32 asn = 1; }
            message Port { int32 no = 1; string note = 2; }
            message Dev {
              string name = 1;
              int32 vlan = 2 [(buf.validate.field).int32.lte = 4094];
              string serial_no = 3;
              Role role = 4;
              optional bool up = 5;
              double power = 6;
              uint64 octets = 7;
              Bgp bgp = 8;
              map<string, string> labels = 9;
              repeated string tags = 10;
              google.protobuf.Value free = 11;
              google.protobuf.Timestamp since = 12;
              google.protobuf.Duration hold = 13;
              google.protobuf.Int32Value mtu = 14;
              oneof address { string ip = 15; string mac = 16; }
              bytes hash = 17;
              string password = 18 [(revtree.secret) = true];
              repeated Port ports = 19 [(revtree.child_node) = {key: "no"}];
            }
            """;

    private FleetTree() {}

    /** Creates the tree without devices. */
    static CommandLineRun in(Path folder) {
        CommandLineRun revtree = new CommandLineRun(folder);
        String key = folder.resolve("key").toString();
        assertThat(revtree.run("keygen", key).code()).isZero();
        CommandLineRun.Result init = revtree.run(
                "init",
                "--schema",
                revtree.file("fleet.proto", SCHEMA).toString(),
                "--root",
                "Fleet",
                "--seal-with",
                key);
        assertThat(init.code()).as(init.err()).isZero();
        return revtree.with("REVTREE_KEY_FILE", key);
    }
}
