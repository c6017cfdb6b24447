package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.cli.CommandLineRun.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The changes of a hand-written schema that the right {@code extend} allows, and its promise: no other team's device gets anything new. */
class ExtensionLimitsTest {

    private static final long SEED = Long.getLong("revtree.seed", 1);

    private static final String PROTO = """
            syntax = "proto3";
            package net;
            import "revtree/options.proto";
            import "revtree/rules.proto";
            /*FILE*/
            message Net {
              repeated Group groups = 1 [(revtree.child_node) = {key: "name"}];
              repeated Host hosts = 2 [(revtree.child_node) = {key: "name"}];
            }
            message Group {
              string name = 1;
              optional string ntp = 2;
              optional string firmware = 3;
              /*GROUP*/
            }
            message Host {
              option (revtree.inherits) = "/groups/all";
              string name = 1;
              optional string ntp = 2;
              optional string password = 3 [(revtree.secret) = true];
              optional uint32 max_mtu = 4;
              optional Mode mode = 5;
              oneof address { string ipv4 = 6; /*ADDRESS*/ }
              Limits limits = 7;
              /*HOST*/
            }
            message Limits { optional uint32 files = 1; /*LIMITS*/ }
            enum Mode { MODE_OFF = 0; MODE_ON = 1; /*MODE*/ }
            """;

    /** Each line has a place in the file or a text to replace, the new text, and a part of the refusal if there is one. */
    private static final List<Change> CHANGES = """
            HOST    | optional string zone = 10;                                     |
            HOST    | optional string token = 11 [(revtree.secret) = true];          |
            HOST    | message Smtp { uint32 port = 1; repeated string to = 2; } Smtp smtp = 12; |
            HOST    | oneof uplink { string fibre = 13; string radio = 14; }         |
            HOST    | optional bool ansibles = 15;                                   |
            GROUP   | optional uint32 max_mtu = 10;                                  |
            LIMITS  | optional uint32 threads = 2;                                   |
            MODE    | MODE_AUTO = 2;                                                 |
            HOST    | uint32 workers = 20;                                           | without optional
            LIMITS  | bool strict = 3;                                               | without optional
            HOST    | repeated string dns = 21;                                      | an empty list or map
            HOST    | optional string firmware = 22;                                 | inherit the stored values of net.Group.firmware
            HOST    | optional string ansible_host = 23;                             | variable of Ansible
            HOST    | optional string AnsibleUser = 24;                              | variable of Ansible
            HOST    | optional string x = 25 [json_name = "ansible_connection"];     | variable of Ansible
            HOST    | optional string y = 26 [json_name = "max_mtu"];                | spelled like a stored field
            HOST    | optional string peer = 27 [(revtree.refers_to) = "/hosts"];    | ask an admin
            HOST    | optional string file = 28 [(revtree.file_name) = true];        | with a rule or an option
            HOST    | Limits extra = 29 [(revtree.child_node) = {}];                 | holds nodes
            HOST    | optional string stored = 30;                                   | stored nodes have values
            MODE    | MODE_STORED = 9;                                               | stored nodes have values
            ADDRESS | string ipv6 = 31;                                              | changes net.Host.address
            FILE    | message Unused {}                                              | no new field holds
            FILE    | option (revtree.plain_spelling) = true;                        | changes the file
            uint32 max_mtu = 4    | uint32 mtu = 4                                   | removes or renames net.Host.max_mtu
            uint32 files = 1      | uint32 files = 1 [json_name = "f"]               | changes net.Limits.files
            string ipv4 = 6       | string ipv4 = 6 [(revtree.secret) = true]        | changes net.Host.ipv4
            = 3 [(revtree.secret) = true] | = 3 [(revtree.secret) = false]           | changes net.Host.password
            "/groups/all"         | "/groups/north"                                  | changes net.Host
            MODE_ON = 1           | MODE_UP = 1                                      | removes or renames net.Mode.MODE_ON
            """.lines()
            .map(line -> line.split(" *\\| *", -1))
            .map(parts -> new Change(parts[0], parts[1], parts[2]))
            .toList();

    private record Change(String place, String text, String refusal) {

        String of(String proto) {
            String mark = "/*" + place + "*/";
            return proto.contains(mark) ? proto.replace(mark, text + mark) : proto.replace(place, text);
        }
    }

    @TempDir
    Path folder;

    private TwoTeams teams;

    @BeforeEach
    void serve() throws IOException {
        InferShell shell = new InferShell(folder);
        shell.revtree.file("net.proto", PROTO);
        shell.revtree.file("net.yaml", """
                groups: [{name: all, ntp: pool, firmware: "24.10"}, {name: north, ntp: other}]
                hosts: [{name: n1}, {name: s1, max_mtu: 9000, mode: MODE_ON, ipv4: a, limits: {files: 1}}, {name: s2, mode: 9}]
                """);
        shell.run("revtree keygen net.key");
        shell.run("revtree init --schema net.proto --root net.Net --seal-with net.key");
        shell.run("revtree import net.yaml");
        teams = new TwoTeams(folder, shell);
        // A program with newer protos stores a field that the schema lacks.
        Message host = teams.root.get("/hosts/s2");
        UnknownFieldSet.Field text = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8("x"))
                .build();
        teams.root.update(
                "/hosts/s2",
                host.toBuilder()
                        .setUnknownFields(
                                UnknownFieldSet.newBuilder().addField(30, text).build())
                        .build());
    }

    @AfterEach
    void stop() {
        teams.close();
    }

    private Result store(String proto, String options) {
        teams.shell.revtree.file("net.proto", proto);
        return teams.attempt("north", "schema --schema net.proto" + options);
    }

    @Test
    void eachChangeIsAllowedOrRefusedWithItsReason() {
        assertThat(CHANGES).allSatisfy(change -> {
            Result result = store(change.of(PROTO), " --dry-run");

            assertThat(result.code()).as("%s", result).isEqualTo(change.refusal.isEmpty() ? 0 : 1);
            assertThat(result.err()).contains(change.refusal).doesNotContain("s1", "s2");
        });
        assertThat(teams.refusal("north", "migrate --schema net.proto")).contains("is a migration");
    }

    @Test
    void noExtensionChangesWhatTheDevicesOfAnotherTeamGet() {
        List<Change> changes = new ArrayList<>(CHANGES);
        Collections.shuffle(changes, new Random(SEED));
        String before = inputsOfDevices();
        String stored = PROTO;

        for (Change change : changes) {
            stored = store(change.of(stored), "").code() == 0 ? change.of(stored) : stored;
            assertThat(inputsOfDevices()).as("seed %s, after %s", SEED, change).isEqualTo(before);
        }

        assertThat(teams.run("south", "schema")).contains("zone", "MODE_AUTO", "threads");
    }

    private String inputsOfDevices() {
        return teams.run("admin", "export /hosts --effective")
                + teams.run("admin", "export /hosts --effective --native");
    }
}
