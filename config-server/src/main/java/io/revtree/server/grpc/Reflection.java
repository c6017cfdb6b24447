package io.revtree.server.grpc;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;
import io.grpc.protobuf.services.ProtoReflectionService;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.revtree.Schema;
import io.revtree.v1.TreeProtos;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The reflection services of grpc-java, with the types of the tree, which clients such as grpcurl need to print and to
 * send nodes. Those services know the files that a service imports, so they are shown one that imports the newest schema.
 * Thread-safe.
 */
final class Reflection implements ServerInterceptor {

    private static final Context.Key<Types> TYPES = Context.key(Types.class.getName());

    private volatile @Nullable Types known;

    static boolean has(String method) {
        return method.equals("grpc.reflection.v1.ServerReflection/ServerReflectionInfo")
                || method.equals("grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo");
    }

    @SuppressWarnings("deprecation") // many clients know only v1alpha
    List<ServerServiceDefinition> services() {
        return List.of(
                ServerInterceptors.intercept(ProtoReflectionServiceV1.newInstance(), this),
                ServerInterceptors.intercept(ProtoReflectionService.newInstance(), this));
    }

    /** Returns the service that imports the schema, while a call of reflection begins. */
    static List<ServerServiceDefinition> importing() {
        Types types = TYPES.get();
        return types == null ? List.of() : List.of(types.importing);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Types types = types();
        Context context = Context.current().withValue(TYPES, types);
        return new SimpleForwardingServerCallListener<>(Contexts.interceptCall(context, call, headers, next)) {
            @Override
            @SuppressWarnings("unchecked") // both services parse the messages of v1
            public void onMessage(Q request) {
                super.onMessage((Q) types.answerable((ServerReflectionRequest) request));
            }
        };
    }

    private Types types() {
        Schema schema = Exchange.current().tree().at(null).schema();
        Types types = known;
        if (types == null || !types.schema.equals(schema)) {
            types = new Types(schema);
            known = types;
        }
        return types;
    }

    /** The files of one schema. Immutable. */
    private static final class Types {

        private final Schema schema;
        private final ServerServiceDefinition importing;
        private final Map<String, FileDescriptor> files = new LinkedHashMap<>();

        /** The files of enums and fields, which the library does not find by their names. */
        private final Map<String, String> filesOfSymbols = new HashMap<>();

        Types(Schema schema) {
            this.schema = schema;
            add(schema.root().getFile());
            schema.anyTypes().values().forEach(type -> add(type.getFile()));
            FileDescriptor all = importing(List.copyOf(files.values()));
            add(TreeProtos.getDescriptor());
            // It has the name of the real service, so that the list of services stays as it is.
            importing = ServerServiceDefinition.builder(ServiceDescriptor.newBuilder(TreeMethods.SERVICE)
                            .setSchemaDescriptor((ProtoFileDescriptorSupplier) () -> all)
                            .build())
                    .build();
        }

        private static FileDescriptor importing(List<FileDescriptor> files) {
            FileDescriptorProto.Builder all = FileDescriptorProto.newBuilder().setName("revtree/v1/schema");
            files.forEach(file -> all.addDependency(file.getName()));
            try {
                return FileDescriptor.buildFrom(all.build(), files.toArray(FileDescriptor[]::new));
            } catch (DescriptorValidationException e) {
                throw new IllegalStateException(e); // it declares nothing
            }
        }

        private void add(FileDescriptor file) {
            if (files.putIfAbsent(file.getName(), file) == null) {
                file.getDependencies().forEach(this::add);
                file.getEnumTypes().forEach(this::addSymbol);
                file.getMessageTypes().forEach(this::add);
            }
        }

        private void add(Descriptor type) {
            type.getFields().forEach(this::addSymbol);
            type.getOneofs().forEach(this::addSymbol);
            type.getEnumTypes().forEach(this::addSymbol);
            type.getNestedTypes().forEach(this::add);
        }

        private void addSymbol(GenericDescriptor symbol) {
            filesOfSymbols.putIfAbsent(symbol.getFullName(), symbol.getFile().getName());
        }

        /** Returns a request that the library can answer, and that has the same answer. */
        ServerReflectionRequest answerable(ServerReflectionRequest request) {
            String file = filesOfSymbols.get(request.getFileContainingSymbol());
            return file == null
                    ? request
                    : request.toBuilder().setFileByFilename(file).build();
        }
    }
}
