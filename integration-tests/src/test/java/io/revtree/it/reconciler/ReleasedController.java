package io.revtree.it.reconciler;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Migration;
import io.revtree.Schema;
import io.revtree.reconciler.Reconciler;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The five releases of the controller in docs/guides/releasing.md, which replace the number {@code vlan} by the text {@code segment}.
 * Release 4 also adds a unique {@code address}. The program answers each line of its input, and its devices are files.
 */
final class ReleasedController {

    private final int release;
    private final Schema schema;

    private ReleasedController(int release) {
        this.release = release;
        DescriptorProto.Builder device = DescriptorProto.newBuilder()
                .setName("Device")
                .addField(field("id", 1, FieldDescriptorProto.Type.TYPE_STRING));
        if (release <= 3) {
            device.addField(field("vlan", 2, FieldDescriptorProto.Type.TYPE_UINT32));
        }
        if (release >= 2) {
            device.addField(field("segment", 3, FieldDescriptorProto.Type.TYPE_STRING));
        }
        if (release >= 4) {
            device.addField(field("address", 4, FieldDescriptorProto.Type.TYPE_STRING))
                    .addReservedRangeBuilder()
                    .setStart(2)
                    .setEnd(3);
        }
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                .setName("net.proto")
                .setSyntax("proto3")
                .addMessageType(device);
        file.addMessageTypeBuilder()
                .setName("Network")
                .addField(field("devices", 1, FieldDescriptorProto.Type.TYPE_MESSAGE)
                        .setTypeName(".Device")
                        .setLabel(Label.LABEL_REPEATED));
        Schema.Builder declared = Schema.builder(
                        FileDescriptorSet.newBuilder().addFile(file).build(), "Network")
                .child("Network.devices", "id")
                .rules();
        this.schema = (release >= 4 ? declared.unique("Device.address") : declared).build();
    }

    private static FieldDescriptorProto.Builder field(String name, int number, FieldDescriptorProto.Type type) {
        return FieldDescriptorProto.newBuilder()
                .setName(name)
                .setNumber(number)
                .setType(type)
                .setLabel(Label.LABEL_OPTIONAL);
    }

    /** Takes the release, the URL of the store and the folder of the devices. */
    public static void main(String[] arguments) throws IOException {
        try (KvStore store = KvStores.open(arguments[1])) {
            new ReleasedController(Integer.parseInt(arguments[0])).run(store, Path.of(arguments[2]));
        } catch (ConfigException e) {
            System.out.println(e.getMessage());
        }
    }

    private void run(KvStore store, Path devices) throws IOException {
        ConfigRoot.Builder builder = ConfigRoot.builder(store, schema);
        if (release >= 5) {
            builder.migration(Migration.to(schema).drop("Device.vlan").named("drop-vlan"));
        }
        try (ConfigRoot root = builder.open(DynamicMessage.getDefaultInstance(schema.root()))) {
            Reconciler push = Reconciler.builder(root, "push", "/devices/*", Message.class)
                    .start(target -> Files.writeString(
                            devices.resolve(valueOf(target.wanted(), "id")),
                            (segmentOf(target.wanted()) + " "
                                            + (release >= 4 ? valueOf(target.wanted(), "address") : ""))
                                    .strip()));
            System.out.println("started");
            BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            commands.lines().forEach(line -> System.out.println(answer(root, line.split(" ", -1))));
            push.close();
        }
    }

    private String answer(ConfigRoot root, String[] words) {
        try {
            return root.transact(tx -> {
                switch (words[0]) {
                    case "get" -> {
                        return segmentOf(tx.get("/devices/" + words[1]));
                    }
                    case "set" -> set(tx, words[1], words[2]);
                    case "address" -> tx.setField("/devices/" + words[1], "address", words[2]);
                    case "copy" ->
                        tx.require("/devices")
                                .keys("/devices")
                                .toList()
                                .forEach(id -> set(tx, id, segmentOf(tx.get("/devices/" + id))));
                    default -> throw new IllegalArgumentException(words[0]);
                }
                return "ok";
            });
        } catch (ConfigException e) {
            return e.getClass().getSimpleName();
        }
    }

    private void set(ConfigTransaction tx, String id, String segment) {
        String path = "/devices/" + id;
        if (!tx.exists(path)) {
            Descriptor type = schema.typesOf("/devices/*").get(0);
            tx.put(
                    path,
                    DynamicMessage.newBuilder(type)
                            .setField(type.findFieldByName("id"), id)
                            .build());
        }
        if (release <= 3) {
            tx.setField(path, "vlan", Integer.parseInt(segment));
        }
        if (release >= 2) {
            tx.setField(path, "segment", segment);
        }
    }

    private String segmentOf(Message device) {
        return valueOf(device, release <= 2 ? "vlan" : "segment");
    }

    private static String valueOf(Message message, String field) {
        return message.getField(message.getDescriptorForType().findFieldByName(field))
                .toString();
    }
}
