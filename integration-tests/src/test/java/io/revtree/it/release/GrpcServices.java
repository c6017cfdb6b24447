package io.revtree.it.release;

import com.google.protobuf.AnyProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TimestampProto;
import io.grpc.health.v1.HealthProto;
import io.grpc.reflection.v1.ServerReflectionProto;
import io.revtree.v1.TreeProtos;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The gRPC services of the server, as a {@code FileDescriptorSet} without the files that protobuf itself has. */
final class GrpcServices {

    private GrpcServices() {}

    static byte[] ofThisBuild() {
        return FileDescriptorSet.newBuilder()
                .addFile(TreeProtos.getDescriptor().toProto())
                .addFile(HealthProto.getDescriptor().toProto())
                .addFile(ServerReflectionProto.getDescriptor().toProto())
                .build()
                .toByteArray();
    }

    static List<FileDescriptor> read(byte[] set) {
        FileDescriptor[] imports = {
            AnyProto.getDescriptor(),
            DescriptorProtos.getDescriptor(),
            EmptyProto.getDescriptor(),
            FieldMaskProto.getDescriptor(),
            DurationProto.getDescriptor(),
            TimestampProto.getDescriptor()
        };
        try {
            List<FileDescriptor> files = new ArrayList<>();
            for (FileDescriptorProto file : FileDescriptorSet.parseFrom(set).getFileList()) {
                files.add(FileDescriptor.buildFrom(file, imports));
            }
            return files;
        } catch (InvalidProtocolBufferException | DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the methods by their names on the wire, such as {@code revtree.v1.Tree/Get}. */
    static Map<String, MethodDescriptor> methods(List<FileDescriptor> files) {
        Map<String, MethodDescriptor> methods = new TreeMap<>();
        files.stream()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .forEach(method -> methods.put(method.getService().getFullName() + "/" + method.getName(), method));
        return methods;
    }

    /** Returns a line for everything that the bytes on the wire or the code of a generated client depend on. */
    static List<String> declarations(byte[] set) {
        List<String> lines = new ArrayList<>();
        List<FileDescriptor> files = read(set);
        for (FileDescriptor file : files) {
            if (file.getName().startsWith("revtree/")) { // clients have the other files from gRPC
                file.getOptions()
                        .getAllFields()
                        .forEach(
                                (option, value) -> lines.add(file.getName() + ": " + option.getName() + " = " + value));
            }
            file.getMessageTypes().forEach(message -> declare(message, lines));
        }
        methods(files)
                .forEach((name, method) -> lines.add(name
                        + (method.isClientStreaming() ? " takes many " : " takes ")
                        + method.getInputType().getFullName()
                        + (method.isServerStreaming() ? ", returns many " : ", returns ")
                        + method.getOutputType().getFullName()));
        return lines;
    }

    private static void declare(Descriptor message, List<String> lines) {
        lines.add(message.getFullName());
        for (FieldDescriptor field : message.getFields()) {
            OneofDescriptor oneof = field.getContainingOneof();
            lines.add(field.getFullName() + " = " + field.getNumber() + ", " + field.getJsonName() + ": "
                    + field.toProto().getLabel() + " " + field.getType()
                    + field.toProto().getTypeName()
                    + (oneof == null ? "" : " in " + oneof.getName()));
        }
        message.getNestedTypes().forEach(nested -> declare(nested, lines));
    }
}
