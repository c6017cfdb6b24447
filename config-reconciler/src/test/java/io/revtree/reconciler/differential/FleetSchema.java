package io.revtree.reconciler.differential;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.TextFormat;
import io.revtree.Schema;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * One version of the schema of the histories. It has no generated classes, so that a history can change it.
 *
 * @param sealingKey the public key for secrets; empty for none
 */
record FleetSchema(Set<Variation> variations, String sealingKey) {

    /** A difference from the first version. */
    enum Variation {
        INHERITANCE,
        SECRET_OF_SWITCH,
        SECRET_OF_PROFILE,
        NEW_FIELD_OF_SWITCH,
        NEW_FIELD_OF_PROFILE,
        RENAMED_FIELD,
        RENAMED_SETTINGS,
        DROPPED_DNS,
        DROPPED_RING,
        DROPPED_SPEED,
        VLAN_AS_TEXT,
        /** It takes the targets away, so a history only tries it. */
        RENAMED_SWITCHES
    }

    FleetSchema with(Variation variation) {
        Set<Variation> all = EnumSet.of(variation);
        all.addAll(variations);
        return new FleetSchema(all, sealingKey);
    }

    boolean has(Variation variation) {
        return variations.contains(variation);
    }

    String settings() {
        return has(Variation.RENAMED_SETTINGS) ? "globals" : "settings";
    }

    Schema build() {
        String switches = has(Variation.RENAMED_SWITCHES) ? "devices" : "switches";
        DescriptorProto.Builder labels = message("LabelsEntry", "string key", "string value");
        labels.getOptionsBuilder().setMapEntry(true);
        EnumDescriptorProto.Builder tier = EnumDescriptorProto.newBuilder().setName("Tier");
        for (String name : List.of("NO_TIER", "LAB", "CORE")) {
            int number = tier.getValueCount();
            tier.addValueBuilder().setName(name).setNumber(number);
        }
        FileDescriptorProto struct = Struct.getDescriptor().getFile().toProto();
        FileDescriptorProto file = FileDescriptorProto.newBuilder()
                .setName("fleet.proto")
                .setPackage("fleet")
                .setSyntax("proto3")
                .addDependency(struct.getName())
                .addEnumType(tier)
                .addMessageType(message(
                        "Fleet",
                        "string note",
                        "repeated Site sites",
                        "repeated Profile profiles",
                        "Settings " + settings()))
                .addMessageType(message("Settings", "string banner"))
                .addMessageType(message("Site", "string name", "repeated Switch " + switches, "optional uint32 mtu"))
                .addMessageType(message("Port", "uint32 number", "uint32 vlan", "bool enabled"))
                .addMessageType(message("Ntp", "string server", "uint32 interval"))
                .addMessageType(message(
                        "Profile",
                        "string name",
                        "optional uint32 mtu",
                        "optional string password",
                        has(Variation.DROPPED_SPEED) ? "" : "uint32 speed",
                        has(Variation.NEW_FIELD_OF_PROFILE) ? "uint32 bonus" : ""))
                .addMessageType(message(
                                "Switch",
                                "string name",
                                has(Variation.VLAN_AS_TEXT) ? "string vlan" : "uint32 vlan",
                                "string profile",
                                "optional string password",
                                "repeated Port ports",
                                has(Variation.DROPPED_RING) ? "" : "uint32 ring",
                                "string address",
                                "repeated Switch.LabelsEntry labels",
                                has(Variation.DROPPED_DNS) ? "" : "repeated string dns",
                                "optional uint32 mtu",
                                has(Variation.RENAMED_FIELD) ? "Ntp time" : "Ntp ntp",
                                "repeated Ntp peers",
                                "Tier tier",
                                "Struct vars",
                                has(Variation.NEW_FIELD_OF_SWITCH) ? "uint32 extra" : "")
                        .addNestedType(labels))
                .build();
        Schema.Builder schema = Schema.builder(
                        FileDescriptorSet.newBuilder()
                                .addFile(struct)
                                .addFile(file)
                                .build(),
                        "fleet.Fleet")
                .child("fleet.Fleet.sites", "name")
                .child("fleet.Fleet.profiles", "name")
                .child("fleet.Fleet." + settings())
                .child("fleet.Site." + switches, "name")
                .child("fleet.Switch.ports", "number")
                .refersTo("fleet.Switch.profile", "/profiles");
        if (has(Variation.INHERITANCE)) {
            schema.inherits("fleet.Switch", "profile", "..");
        }
        if (has(Variation.SECRET_OF_SWITCH)) {
            schema.secret("fleet.Switch.password").sealWith(sealingKey);
        }
        if (has(Variation.SECRET_OF_PROFILE)) {
            schema.secret("fleet.Profile.password").sealWith(sealingKey);
        }
        return schema.build();
    }

    /** Returns a message whose fields are numbered by their positions. An empty text leaves its number out. */
    private static DescriptorProto.Builder message(String name, String... fields) {
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(name);
        for (int i = 0; i < fields.length; i++) {
            if (fields[i].isEmpty()) {
                continue;
            }
            String[] words = fields[i].split(" ", -1);
            String type = words[words.length - 2];
            FieldDescriptorProto.Builder field = message.addFieldBuilder()
                    .setName(words[words.length - 1])
                    .setNumber(i + 1)
                    .setLabel(
                            words[0].equals("repeated")
                                    ? FieldDescriptorProto.Label.LABEL_REPEATED
                                    : FieldDescriptorProto.Label.LABEL_OPTIONAL);
            if (type.equals("Tier")) {
                field.setType(FieldDescriptorProto.Type.TYPE_ENUM).setTypeName(".fleet.Tier");
            } else if (type.equals("Struct")) {
                field.setType(FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName(".google.protobuf.Struct");
            } else if (Character.isUpperCase(type.charAt(0))) {
                field.setType(FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName(".fleet." + type);
            } else {
                field.setType(FieldDescriptorProto.Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)));
            }
            if (words[0].equals("optional")) {
                field.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName("_" + field.getName());
            }
        }
        return message;
    }

    /** Merges values in the text format into a message. */
    static Message merged(Message.Builder message, String text) {
        try {
            TextFormat.merge(text, message);
            return message.build();
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
