package io.revtree.trees;

import static io.revtree.trees.Estates.PORT;
import static io.revtree.trees.Estates.estate;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.trees.estate.Estate;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program with a copy of the library of its own, which has the module for rules or lacks it. */
@Tag("ci")
class ModuleLoadingTest {

    @Test
    void aTreeWithoutRulesLoadsNoClassForThem() throws Exception {
        Library library = new Library(true);

        assertThat(library.run(false)).isEqualTo("office, 0 references, committed");
        assertThat(library.loaded)
                .contains(ConfigRoot.class.getName())
                .noneMatch(name -> name.matches("(build\\.buf|dev\\.cel|io\\.revtree\\.(protovalidate|rules))\\..*"));
    }

    @Test
    void aProgramWithoutTheModuleReadsATreeWithRulesAndCommitsNothing() throws Exception {
        assertThat(new Library(true).run(true)).isEqualTo("office, 1 references, committed");
        assertThat(new Library(false).run(true))
                .startsWith("office, 1 references, ")
                .contains("add io.revtree:config-rules");
    }

    /** Reads a field, and commits. */
    public static final class Program implements Function<KvStore, String> {

        @Override
        public String apply(KvStore store) {
            try (ConfigRoot root = ConfigRoot.load(store)) {
                long references = root.head().schema().hasRules()
                        ? root.head().referencesTo("/profiles").count()
                        : 0;
                String read = root.getField(PORT, "profile").value() + ", " + references + " references, ";
                try {
                    root.setField(PORT, "note", "seen");
                    return read + "committed";
                } catch (ConfigException refused) {
                    return read + refused.getMessage();
                }
            }
        }
    }

    /** Defines all classes of Revtree anew, except for those of stores, and records each name that it is asked for. */
    private static final class Library extends ClassLoader {

        final Set<String> loaded = ConcurrentHashMap.newKeySet();
        private final boolean hasModule;

        Library(boolean hasModule) {
            super(ModuleLoadingTest.class.getClassLoader());
            this.hasModule = hasModule;
        }

        @SuppressWarnings("unchecked") // it is the Program above
        String run(boolean hasRules) throws ReflectiveOperationException {
            Schema schema =
                    Schema.builder(Estate.getDefaultInstance()).rules(hasRules).build();
            ClassLoader usual = Thread.currentThread().getContextClassLoader();
            try (KvStore store = KvStores.open("memory:")) {
                ConfigRoot.builder(store, schema).create(estate()).close();
                Thread.currentThread().setContextClassLoader(this);
                return ((Function<KvStore, String>) loadClass(Program.class.getName())
                                .getConstructor()
                                .newInstance())
                        .apply(store);
            } finally {
                Thread.currentThread().setContextClassLoader(usual);
            }
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("io.revtree.") || name.startsWith("io.revtree.store.")) {
                loaded.add(name);
                return super.loadClass(name, resolve);
            }
            if (!loaded.add(name)) {
                return findLoadedClass(name);
            }
            try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (file == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = file.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            return hasModule ? super.getResources(name) : Collections.emptyEnumeration();
        }
    }
}
