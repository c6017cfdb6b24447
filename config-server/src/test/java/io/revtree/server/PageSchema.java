package io.revtree.server;

import com.google.protobuf.BoolValue;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.Struct;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TextFormat.ParseException;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.options.Options;

/**
 * A schema that is hard for forms: a key that is read-only, fields that are called like members of a form in a browser,
 * and values that JavaScript changes.
 */
final class PageSchema {

    static final Schema SCHEMA = build();

    private PageSchema() {}

    /** Serves an empty tree of this schema. */
    static ServedNetwork serve() {
        return new ServedNetwork(
                ServedNetwork.memory(),
                store -> ConfigRoot.builder(store, SCHEMA).create(DynamicMessage.getDefaultInstance(SCHEMA.root())),
                builder -> builder.withoutLogin("anna"));
    }

    private static Schema build() {
        ExtensionRegistry annotations = ExtensionRegistry.newInstance();
        Options.registerAllExtensions(annotations);
        try {
            FileDescriptorProto file = TextFormat.parse("""
                    name: "cables.proto" syntax: "proto3"
                    dependency: ["revtree/options.proto", "google/protobuf/wrappers.proto",
                                 "google/protobuf/duration.proto", "google/protobuf/struct.proto"]
                    message_type { name: "Site"
                      field { name: "cables" number: 1 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: ".Cable" } }
                    message_type { name: "Cable"
                      field { name: "id" number: 1 type: TYPE_STRING options { [revtree.access]: READ_ONLY } }
                      field { name: "length" number: 2 type: TYPE_UINT32 }
                      field { name: "item" number: 3 type: TYPE_UINT32 }
                      field { name: "elements" number: 4 type: TYPE_STRING }
                      field { name: "serials" number: 5 label: LABEL_REPEATED type: TYPE_UINT64 }
                      field { name: "vendor" number: 6 type: TYPE_STRING options { [revtree.access]: READ_ONLY } }
                      field { name: "shielded" number: 7 type: TYPE_MESSAGE type_name: ".google.protobuf.BoolValue" }
                      field { name: "delay" number: 8 type: TYPE_MESSAGE type_name: ".google.protobuf.Duration" }
                      field { name: "extra" number: 9 type: TYPE_MESSAGE type_name: ".google.protobuf.Struct" }
                      field { name: "losses" number: 10 label: LABEL_REPEATED type: TYPE_DOUBLE }
                      field { name: "spares" number: 11 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: ".Cable" }
                      field { name: "url" number: 12 type: TYPE_STRING oneof_index: 0 }
                      field { name: "socket" number: 13 type: TYPE_STRING oneof_index: 0 }
                      field { name: "twin" number: 14 type: TYPE_MESSAGE type_name: ".Cable" }
                      oneof_decl { name: "target" } }
                    """, annotations, FileDescriptorProto.class);
            FileDescriptor[] imports = {
                Options.getDescriptor(),
                BoolValue.getDescriptor().getFile(),
                Duration.getDescriptor().getFile(),
                Struct.getDescriptor().getFile()
            };
            Descriptor site = FileDescriptor.buildFrom(file, imports).findMessageTypeByName("Site");
            return Schema.builder(site).child("Site.cables", "id").build();
        } catch (ParseException | DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }
}
