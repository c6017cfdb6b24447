package io.revtree.reconciler;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.layered.Host;
import io.revtree.layered.Net;
import java.nio.file.Path;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;

/** Base of tests with hosts that inherit from the defaults, their groups and their place. */
abstract class LayeredNets extends Campuses {

    static final String HOSTS = "/places/*/hosts/*";
    static final String HOST = "layered.Host";

    static final String NET = """
            defaults { mtu: 1500 dns: "d1" dns: "d2" enabled: true password: "of-defaults" ntp { server: "pool" burst: true } }
            groups { name: "base" mtu: 1600 labels { key: "a" value: "base" } dhcp: true }
            groups { name: "core" parents: "base" mtu: 9000 password: "of-core" ntp { server: "core" } vlan: 7 ports: 1 ports: 2 }
            groups { name: "unused" }
            vlans { id: 7 }
            places {
              name: "a"
              hosts { name: "bare" }
              hosts { name: "core" groups: "core" }
              hosts { name: "own" groups: "core" mtu: 0 enabled: false password: "of-host" fixed: "10.0.0.1" labels { key: "b" value: "own" } }
            }
            places { name: "b" mtu: 1400 serial: "of-place" hosts { name: "far" groups: "core" } }
            """;

    @TempDir
    Path folder;

    private @Nullable Keyring keys;

    final Keyring keys() {
        if (keys == null) {
            keys = Keyring.generate(folder.resolve("key"));
        }
        return keys;
    }

    static Schema.Builder schema() {
        return Schema.builder(Net.getDefaultInstance());
    }

    final Schema.Builder sealed() {
        return schema().secret("layered.Defaults.password")
                .secret("layered.Group.password")
                .secret(HOST + ".password")
                .sealWith(keys().publicKey());
    }

    final ConfigRoot net(Schema.Builder schema) {
        return closing(ConfigRoot.builder(store, schema.build()).keyring(keys()).create(parse(Net.class, NET)));
    }

    final ConfigRoot open(Schema schema) {
        return closing(ConfigRoot.builder(store, schema).keyring(keys()).load());
    }

    final void upgrade(ConfigRoot root, Schema.Builder schema) {
        open(schema.build()).upgradeSchema("upgrade");
        var _ = root.refresh();
    }

    /** Returns the schema with an edit of one field in some messages. */
    static Schema.Builder edited(String field, ObjIntConsumer<DescriptorProto.Builder> edit, Descriptor... types) {
        FileDescriptorSet.Builder files = schema().build().files().toBuilder();
        for (Descriptor type : types) {
            files.getFileBuilderList().stream()
                    .filter(file -> file.getPackage().equals("layered"))
                    .forEach(file -> edit.accept(
                            file.getMessageTypeBuilder(type.getIndex()),
                            type.findFieldByName(field).getIndex()));
        }
        return Schema.builder(files.build(), "layered.Net").anyTypes(files.build());
    }

    static <M extends Message> M parse(Class<M> type, String text) {
        try {
            return TextFormat.parse(text, type);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static String host(String name) {
        return "/places/" + (name.equals("far") ? "b" : "a") + "/hosts/" + name;
    }

    static Host effective(ConfigRoot root, String name) {
        return root.head().effective().get(host(name), Host.class);
    }
}
