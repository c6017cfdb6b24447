package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A program can leave out zstd-jni, which is half of the core's size, unless its tree is compressed. */
class WithoutZstdTest {

    private final KvStore store = Sample.store();

    @AfterEach
    void close() {
        store.close();
    }

    /** Loads the core anew, and finds no class of zstd-jni. The stores are shared with the test. */
    private static final class LoaderWithoutZstd extends ClassLoader {

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith(Zstd.class.getPackageName())) {
                throw new ClassNotFoundException(name);
            }
            ClassLoader tests = WithoutZstdTest.class.getClassLoader();
            if (!name.startsWith("io.revtree.") || name.startsWith("io.revtree.store.")) {
                return tests.loadClass(name);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                if (loaded != null) {
                    return loaded;
                }
                try (InputStream file = tests.getResourceAsStream(name.replace('.', '/') + ".class")) {
                    if (file == null) {
                        throw new ClassNotFoundException(name);
                    }
                    byte[] bytes = file.readAllBytes();
                    return defineClass(name, bytes, 0, bytes.length);
                } catch (IOException e) {
                    throw new ClassNotFoundException(name, e);
                }
            }
        }
    }

    /** Opens or creates a tree, commits to it, and reads all of it. */
    public static final class Program implements BiConsumer<KvStore, Boolean> {

        @Override
        public void accept(KvStore store, Boolean compress) {
            try (ConfigRoot root =
                    ConfigRoot.builder(store).compress(compress).cacheBytes(0).open(Sample.base())) {
                root.add("/adapters", Sample.large("large", "1"));
                assertThat(root.getDeep("/", Voltha.class).getAdaptersList()).hasSize(6);
                assertThat(Maintenance.verify(root).faults()).isEmpty();
                root.collectGarbage();
            }
        }
    }

    @SuppressWarnings("unchecked") // the class is Program, from another loader
    private void runWithoutZstd(boolean compress) throws ReflectiveOperationException {
        Class<?> program = new LoaderWithoutZstd().loadClass(Program.class.getName());
        ((BiConsumer<KvStore, Boolean>) program.getConstructor().newInstance()).accept(store, compress);
    }

    private void assertRefused(boolean compress) {
        assertThatThrownBy(() -> runWithoutZstd(compress))
                .hasMessageContaining("add com.github.luben:zstd-jni")
                .extracting(fault -> fault.getClass().getName())
                .isEqualTo(UnreadableTreeException.class.getName());
    }

    @Test
    void aTreeWithoutCompressionWorks() throws ReflectiveOperationException {
        runWithoutZstd(false);
    }

    @Test
    void aCompressedTreeIsNotCreated() {
        assertRefused(true);

        assertThat(store.listRefs("")).isEmpty();
    }

    @Test
    void aCompressedObjectIsNotTakenForDamage() {
        ConfigRoot.builder(store).compress(true).create(Sample.base()).close();
        Maintenance.compress(store, false);

        assertRefused(false);
    }

    @Test
    void aCommitIsRefusedOnceCompressionIsOn() {
        ConfigRoot.create(store, Sample.base()).close();
        Maintenance.compress(store, true);

        assertRefused(false);

        try (ConfigRoot root = ConfigRoot.load(store)) {
            assertThat(root.log()).hasSize(1);
        }
    }
}
