package io.revtree.spring;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.revtree.Schema;
import io.revtree.spring.shop.Shop;

/** Schemas of other releases of the application whose root type is {@link Shop}. */
final class ShopSchemas {

    private ShopSchemas() {}

    static Schema withTillsAs(FieldDescriptorProto.Type type) {
        FileDescriptorProto.Builder file = Shop.getDescriptor().getFile().toProto().toBuilder();
        file.getMessageTypeBuilder(0).getFieldBuilder(0).setType(type);
        try {
            return Schema.of(
                    DynamicMessage.getDefaultInstance(FileDescriptor.buildFrom(file.build(), new FileDescriptor[0])
                            .getMessageTypes()
                            .get(0)));
        } catch (DescriptorValidationException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
