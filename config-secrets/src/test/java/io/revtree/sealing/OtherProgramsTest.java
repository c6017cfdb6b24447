package io.revtree.sealing;

import static io.revtree.sealing.Fleets.A;
import static io.revtree.sealing.Fleets.PLAIN;
import static io.revtree.sealing.Fleets.everywhere;
import static io.revtree.sealing.Fleets.revealed;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DynamicMessage;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.sealing.fleet.Device;
import io.revtree.sealing.fleet.Fleet;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs with another version of the schema, or without the module for secrets. */
class OtherProgramsTest {

    private Fleets fleets;

    @BeforeEach
    void open(@TempDir Path folder) {
        fleets = new Fleets(folder);
    }

    @AfterEach
    void close() {
        fleets.close();
    }

    /** Returns the schema with another version of the message Device. */
    private static Schema.Builder version(Consumer<DescriptorProto.Builder> change) {
        FileDescriptorSet.Builder files = Schema.of(Fleet.getDefaultInstance()).files().toBuilder();
        change.accept(files.getFileBuilder(files.getFileCount() - 1).getMessageTypeBuilder(1));
        return Schema.builder(files.build(), "fleet.Fleet");
    }

    @Test
    void aSecretSurvivesTheRenamingOfItsFieldAndItsContainer() {
        fleets.create().put(A, everywhere("a", PLAIN));
        ConfigRoot renamed = fleets.with(
                version(device -> {
                    device.getFieldBuilder(2).setName("passphrase").clearJsonName();
                    device.getFieldBuilder(11).setName("accounts").clearJsonName();
                }),
                false);

        renamed.setField(A + "/accounts/anna", "password", PLAIN + "-before");
        renamed.upgradeSchema("rename");
        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo(PLAIN);
        fleets.writer().setField(A, "password", PLAIN + "-after");

        assertThat(renamed.refresh().get("/", -1).toString()).doesNotContain(PLAIN);
        assertThat(fleets.keyHolder().head().revealed().get(A, -1).toString())
                .contains(PLAIN + "-before", PLAIN + "-after");
    }

    @Test
    void aProgramThatLacksASecretFieldKeepsItsTextAndSealsItAsAnUnknownField() throws IOException {
        String text = Fleets.password(fleets.create(), A);
        ConfigRoot older = fleets.with(version(device -> device.removeField(2)), false);

        older.setField(A, "note", "older");
        assertThat(Fleets.password(fleets.writer(), A)).isEqualTo(text);
        Device carried = Fleets.device("c").setPassword(PLAIN).build();
        older.add("/devices", DynamicMessage.parseFrom(older.get(A).getDescriptorForType(), carried.toByteString()));

        assertThat(older.get("/", -1).toByteString().toString(ISO_8859_1)).doesNotContain(PLAIN);
        assertThat(revealed(fleets.keyHolder(), "/devices/c")).isEqualTo(PLAIN);
    }

    @Test
    void theStoredSchemaOfAnotherTreeBringsItsMarks(@TempDir Path folder) {
        Schema marked = fleets.create().head().schema();
        try (Fleets other = new Fleets(folder)) {
            Schema unmarked = other.createUnmarked().head().schema();

            other.kept(ConfigRoot.builder(other.store, marked).load()).upgradeSchema("mark");
            fleets.kept(ConfigRoot.builder(fleets.store, unmarked).load()).upgradeSchema("states nothing");

            assertThat(other.writer().head().schema().secretFields()).isEqualTo(marked.secretFields());
            assertThat(fleets.writer().head().schema().secretFields()).isEqualTo(marked.secretFields());
            assertThat(other.writer().get("/", -1).toString()).doesNotContain(PLAIN);
        }
    }

    @Test
    void aProgramWithoutTheModuleWritesAllButPlainSecrets() throws ReflectiveOperationException {
        fleets.create();

        assertThat(new Library().run(fleets.store))
                .startsWith(A + ": password ")
                .contains("io.revtree:config-secrets")
                .doesNotContain(PLAIN);
        assertThat(fleets.keyHolder().reveal(A, Device.class).getNote()).isEqualTo("seen");
        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo(PLAIN + "-a");
    }

    @Test
    void aTreeWithoutSecretsLoadsNoClassOfTinkAndScansNoNode() throws ReflectiveOperationException {
        fleets.createUnmarked();
        Library library = new Library();

        assertThat(library.run(fleets.store)).isEqualTo("committed");
        assertThat(library.loaded)
                .contains(ConfigRoot.class.getName())
                .noneMatch(name -> name.matches(".*(\\.tink\\..*|SecretCipher|SecretScan|SecretCheck|TreeSecrets)"));
    }

    /** Commits another field, and then a plain password. */
    public static final class Program implements Function<KvStore, String> {

        @Override
        public String apply(KvStore store) {
            try (ConfigRoot root = ConfigRoot.load(store)) {
                root.setField(A, "note", "seen");
                root.setField(A, "password", PLAIN);
                return "committed";
            } catch (ConfigException refused) {
                return String.valueOf(refused.getMessage());
            }
        }
    }

    /** A copy of the library that finds no services, and records each name that it is asked for. */
    private static final class Library extends ClassLoader {

        final Set<String> loaded = ConcurrentHashMap.newKeySet();

        Library() {
            super(OtherProgramsTest.class.getClassLoader());
        }

        @SuppressWarnings("unchecked") // it is the Program above
        String run(KvStore store) throws ReflectiveOperationException {
            ClassLoader usual = Thread.currentThread().getContextClassLoader();
            Thread.currentThread().setContextClassLoader(this);
            try {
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
            boolean isNew = loaded.add(name);
            if (!name.startsWith("io.revtree.") || name.startsWith("io.revtree.store.")) {
                return super.loadClass(name, resolve);
            }
            if (!isNew) {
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
        public Enumeration<URL> getResources(String name) {
            return Collections.emptyEnumeration();
        }
    }
}
