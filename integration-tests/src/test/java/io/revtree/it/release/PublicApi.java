package io.revtree.it.release;

import io.revtree.ConfigRoot;
import io.revtree.client.RevtreeClient;
import io.revtree.metrics.RevtreeMetrics;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.RevtreeServer;
import io.revtree.service.access.AccessPolicy;
import io.revtree.spring.ConfigChanged;
import io.revtree.store.KvStore;
import io.revtree.store.cassandra.CassandraStoreProvider;
import io.revtree.store.consul.ConsulStoreProvider;
import io.revtree.store.etcd.EtcdStoreProvider;
import io.revtree.store.http.HttpStoreProvider;
import io.revtree.store.postgres.PostgresStoreProvider;
import io.revtree.store.redis.RedisStoreProvider;
import io.revtree.store.rocksdb.RocksDbStoreProvider;
import io.revtree.store.tck.KvStoreContract;
import java.lang.module.ModuleDescriptor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The API of all modules as a jar of signatures: the public and protected members of the classes in exported packages.
 * The classes can be loaded and inspected, but every method only throws.
 */
final class PublicApi {

    /** One class of each module. Those of rules and secrets have no API: they only implement {@link #SPI}. */
    private static final List<Class<?>> MODULES = List.of(
            ConfigRoot.class,
            KvStore.class,
            KvStoreContract.class,
            CassandraStoreProvider.class,
            ConsulStoreProvider.class,
            EtcdStoreProvider.class,
            HttpStoreProvider.class,
            PostgresStoreProvider.class,
            RedisStoreProvider.class,
            RocksDbStoreProvider.class,
            Reconciler.class,
            AccessPolicy.class,
            RevtreeServer.class,
            RevtreeMetrics.class,
            ConfigChanged.class,
            RevtreeClient.class,
            load("io.revtree.client.spring.RevtreeClientAutoConfiguration"));

    /** The service, the inner packages of server and reconciler, and the generated code whose source {@link GrpcServices} holds. */
    private static final String INTERNAL = "io/revtree/(v1|server/[a-z]+|service|reconciler/internal)/.*";

    /** The only promised classes of {@code config-service}: programs pass them to the builder of the server. */
    private static final String POLICY = "io/revtree/service/access/(AccessPolicy|Grant|Identity|Protection)[.$].*";

    /** Exported, but documented as free to change. */
    private static final String SPI = "io.revtree.spi";

    private static final String SUFFIX = ".class";
    private static final String MODULE = "module-info.class";

    private PublicApi() {}

    /** A class literal would make the compiler warn of Spring's annotations, which are not on the class path. */
    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, PublicApi.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the jar for the classes of this test run. */
    static byte[] ofThisBuild() {
        Map<String, byte[]> signatures = new TreeMap<>();
        MODULES.forEach(module -> signatures.putAll(signatures(ClassFiles.beside(module))));
        return Zip.write(signatures);
    }

    /** Returns the signatures of the classes in one module, by their file names. */
    static Map<String, byte[]> signatures(Map<String, byte[]> classes) {
        Predicate<String> exported = exported(classes.get(MODULE));
        Map<String, byte[]> signatures = new TreeMap<>();
        classes.keySet().forEach(file -> {
            if (exported.test(file) && canBeNamed(file, classes)) {
                add(file, classes, signatures);
            }
        });
        return signatures;
    }

    /** Returns whether a class file is in a package that is exported to all. Without a module, every package is. */
    private static Predicate<String> exported(byte @Nullable [] module) {
        if (module == null) {
            return file -> !file.matches(INTERNAL) || file.matches(POLICY);
        }
        List<String> packages = ModuleDescriptor.read(ByteBuffer.wrap(module)).exports().stream()
                .filter(export -> !export.isQualified() && !export.source().equals(SPI))
                .map(export -> export.source().replace('.', '/'))
                .toList();
        return file -> packages.contains(file.substring(0, Math.max(0, file.lastIndexOf('/'))));
    }

    /** Returns whether a class is visible, and so are those that enclose it. */
    private static boolean canBeNamed(String file, Map<String, byte[]> classes) {
        byte[] content = classes.get(file);
        int nested = file.lastIndexOf('$');
        return content != null
                && isVisible(new ClassReader(content).getAccess())
                && (nested < 0 || canBeNamed(file.substring(0, nested) + SUFFIX, classes));
    }

    private static boolean isVisible(int access) {
        return (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) != 0;
    }

    /** Adds a class and its superclasses, whose members are visible through it even if they are hidden themselves. */
    private static void add(String file, Map<String, byte[]> classes, Map<String, byte[]> signatures) {
        byte[] content = classes.get(file);
        if (content == null || signatures.containsKey(file)) {
            return;
        }
        ClassReader reader = new ClassReader(content);
        ClassWriter writer = new ClassWriter(0);
        reader.accept(new Signatures(writer, classes), ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        signatures.put(file, writer.toByteArray());
        add(reader.getSuperName() + SUFFIX, classes, signatures);
        for (String implemented : reader.getInterfaces()) {
            add(implemented + SUFFIX, classes, signatures);
        }
    }

    private static final class Signatures extends ClassVisitor {

        private final Map<String, byte[]> module;

        Signatures(ClassWriter writer, Map<String, byte[]> module) {
            super(Opcodes.ASM9, writer);
            this.module = module;
        }

        /** Returns whether a method returns a hidden class: it is public only for a hidden interface or another module. */
        private boolean returnsHidden(String descriptor) {
            String file = Type.getReturnType(descriptor).getInternalName() + SUFFIX;
            byte[] result = module.get(file);
            return result != null
                    && !(isVisible(new ClassReader(result).getAccess())
                            && exported(module.get(MODULE)).test(file));
        }

        @Override
        public @Nullable FieldVisitor visitField(
                int access, String name, String descriptor, @Nullable String signature, @Nullable Object value) {
            return isVisible(access) ? super.visitField(access, name, descriptor, signature, value) : null;
        }

        @Override
        public @Nullable MethodVisitor visitMethod(
                int access,
                String name,
                String descriptor,
                @Nullable String signature,
                String @Nullable [] exceptions) {
            if (!isVisible(access) || returnsHidden(descriptor)) {
                return null;
            }
            MethodVisitor method = super.visitMethod(access, name, descriptor, signature, exceptions);
            return (access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) != 0 ? method : new Throwing(method);
        }

        @Override
        public void visitNestMember(String nestMember) {}

        @Override
        public void visitNestHost(String nestHost) {}
    }

    /** A class file needs code for each method that is not abstract. */
    private static final class Throwing extends MethodVisitor {

        private static final int LOCALS_MAX = 255;

        Throwing(MethodVisitor method) {
            super(Opcodes.ASM9, method);
        }

        @Override
        public void visitEnd() {
            visitCode();
            visitInsn(Opcodes.ACONST_NULL);
            visitInsn(Opcodes.ATHROW);
            visitMaxs(1, LOCALS_MAX);
            super.visitEnd();
        }
    }
}
