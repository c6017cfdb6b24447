package io.revtree.server;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Struct;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TextFormat.ParseException;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.store.KvStore;
import java.nio.file.Path;

/** Four hosts that inherit deeply from the defaults and their group. Plain secrets all have "hush". */
final class PageFleet {

    private static final String PROTO = """
            name: "fleet.proto" syntax: "proto2" dependency: "google/protobuf/struct.proto"
            message_type { name: "Fleet"
              field { name: "defaults" number: 1 type_name: "Group" }
              field { name: "groups" number: 2 label: LABEL_REPEATED type_name: "Group" }
              field { name: "hosts" number: 3 label: LABEL_REPEATED type_name: "Host" } }
            message_type { name: "Group" SHARED }
            message_type { name: "Host" SHARED field { name: "group" number: 2 type: TYPE_STRING } }
            message_type { name: "Ntp"
              field { name: "server" number: 1 type: TYPE_STRING }
              field { name: "burst" number: 2 type: TYPE_BOOL } }
            """.replace("SHARED", """
            field { name: "name" number: 1 type: TYPE_STRING }
            field { name: "firmware" number: 3 type: TYPE_STRING }
            field { name: "mtu" number: 4 type: TYPE_UINT32 }
            field { name: "password" number: 5 type: TYPE_STRING }
            field { name: "dns" number: 6 label: LABEL_REPEATED type: TYPE_STRING }
            field { name: "ntp" number: 7 type_name: "Ntp" }
            field { name: "labels" number: 8 label: LABEL_REPEATED type_name: "LabelsEntry" }
            field { name: "vars" number: 9 type_name: ".google.protobuf.Struct" }
            field { name: "communities" number: 10 label: LABEL_REPEATED type: TYPE_STRING }
            field { name: "dhcp" number: 11 type: TYPE_BOOL oneof_index: 0 }
            field { name: "fixed" number: 12 type: TYPE_STRING oneof_index: 0 }
            oneof_decl { name: "address" }
            nested_type { name: "LabelsEntry" options { map_entry: true }
              field { name: "key" number: 1 type: TYPE_STRING }
              field { name: "value" number: 2 type: TYPE_STRING } }
            """);

    private static final String NODES = """
            defaults { firmware: "24.10.2" mtu: 1500 password: "hush-all" dns: ["10.0.0.53", "10.0.1.53"]
              ntp { server: "ntp.example.net" burst: false } }
            groups { name: "edge" firmware: "25.12.5" }
            hosts { name: "edge-1" group: "edge" mtu: 9000 ntp { burst: true } }
            hosts { name: "edge-2" group: "edge" }
            hosts { name: "edge-3" group: "edge" }
            hosts { name: "lab-1" }
            """;

    private PageFleet() {}

    static ServedNetwork serve(Path folder) {
        return new ServedNetwork(
                ServedNetwork.memory(),
                store -> create(store, folder),
                builder -> builder.withoutLogin("Anna").treeName("production"));
    }

    /** Creates the tree, with a new key in a folder. */
    static ConfigRoot create(KvStore store, Path folder) {
        return create(store, folder, true);
    }

    static ConfigRoot create(KvStore store, Path folder, boolean isDeep) {
        try {
            Keyring keys = Keyring.generate(folder.resolve("key"));
            FileDescriptor file = FileDescriptor.buildFrom(
                    TextFormat.parse(PROTO, FileDescriptorProto.class),
                    new FileDescriptor[] {Struct.getDescriptor().getFile()});
            Schema schema = Schema.builder(file.findMessageTypeByName("Fleet"))
                    .child("Fleet.defaults")
                    .child("Fleet.groups", "name")
                    .child("Fleet.hosts", "name")
                    .refersTo("Host.group", "/groups")
                    .inherits("Host", "/defaults", "group")
                    .inheritDeep("Host", isDeep)
                    .secret("Group.password")
                    .secret("Host.password")
                    .secret("Group.communities")
                    .secret("Host.communities")
                    .sealWith(keys.publicKey())
                    .build();
            DynamicMessage.Builder nodes = DynamicMessage.newBuilder(schema.root());
            TextFormat.merge(NODES, nodes);
            return ConfigRoot.builder(store, schema)
                    .keyring(keys)
                    .author("Anna")
                    .message("Import the fleet")
                    .create(nodes.build());
        } catch (ParseException | DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }
}
