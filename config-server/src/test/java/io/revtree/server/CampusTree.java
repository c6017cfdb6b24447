package io.revtree.server;

import build.buf.validate.ValidateProto;
import com.google.protobuf.Any;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TextFormat.ParseException;
import io.revtree.ConfigRoot;
import io.revtree.Schema;

/** A tree with rules at every depth, whose ports refer to profiles by a field, a list, a map and a message in an Any. */
final class CampusTree {

    private static final String PROTO = """
            name: "campus.proto" package: "campus" syntax: "proto3"
            dependency: ["google/protobuf/any.proto", "buf/validate/validate.proto"]
            message_type { name: "Campus"
              field { name: "profiles" number: 1 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "Profile" }
              field { name: "ports" number: 2 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "Port" } }
            message_type { name: "Profile"
              field { name: "name" number: 1 type: TYPE_STRING } }
            message_type { name: "Port"
              options { [buf.validate.message] { cel {
                id: "port.vlan" message: "VLAN 13 needs a profile" expression: "this.vlan != 13u || this.profile != ''" } } }
              field { name: "id" number: 1 type: TYPE_STRING }
              field { name: "vlan" number: 2 type: TYPE_UINT32 options { [buf.validate.field] { uint32 { lte: 4094 } } } }
              field { name: "owner" number: 3 type: TYPE_STRING options { [buf.validate.field] { required: true } } }
              field { name: "profile" number: 4 type: TYPE_STRING }
              field { name: "spares" number: 5 label: LABEL_REPEATED type: TYPE_STRING }
              field { name: "shifts" number: 6 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "ShiftsEntry" }
              field { name: "queues" number: 7 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "Queue" }
              field { name: "extra" number: 8 type: TYPE_MESSAGE type_name: ".google.protobuf.Any" }
              field { name: "copper" number: 9 type: TYPE_STRING oneof_index: 0 }
              field { name: "fibre" number: 10 type: TYPE_STRING oneof_index: 0 }
              oneof_decl { name: "medium" options { [buf.validate.oneof] { required: true } } }
              nested_type { name: "ShiftsEntry" options { map_entry: true }
                field { name: "key" number: 1 type: TYPE_STRING }
                field { name: "value" number: 2 type: TYPE_STRING } } }
            message_type { name: "Queue"
              field { name: "weight" number: 1 type: TYPE_UINT32 options { [buf.validate.field] { uint32 { lte: 100 } } } }
              field { name: "profile" number: 2 type: TYPE_STRING } }
            """;

    private CampusTree() {}

    /** Serves a tree with the nodes of a text in protobuf's text format. */
    static ServedNetwork serve(String nodes) {
        try {
            Schema schema = schema();
            DynamicMessage.Builder campus = DynamicMessage.newBuilder(schema.root());
            TextFormat.merge(nodes, campus);
            return new ServedNetwork(
                    ServedNetwork.memory(),
                    store -> ConfigRoot.builder(store, schema).create(campus.build()),
                    builder -> builder.withoutLogin("anna"));
        } catch (ParseException | DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Schema schema() throws ParseException, DescriptorValidationException {
        ExtensionRegistry rules = ExtensionRegistry.newInstance();
        ValidateProto.registerAllExtensions(rules);
        FileDescriptor file = FileDescriptor.buildFrom(
                TextFormat.parse(PROTO, rules, FileDescriptorProto.class),
                new FileDescriptor[] {Any.getDescriptor().getFile(), ValidateProto.getDescriptor()});
        return Schema.builder(file.findMessageTypeByName("Campus"))
                .child("campus.Campus.profiles", "name")
                .child("campus.Campus.ports", "id")
                .refersTo("campus.Port.profile", "/profiles")
                .refersTo("campus.Port.spares", "/profiles")
                .refersTo("campus.Port.shifts", "../../profiles")
                .refersTo("campus.Queue.profile", "/profiles")
                .build();
    }
}
