package io.revtree.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.revtree.ConfigRoot;
import io.revtree.EarlierLibrary;
import io.revtree.cli.CommandLineRun;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.cli.Main;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** A release of Revtree, as processes, as a command line and as a library. The last two run in this JVM, which saves a start each. */
sealed interface Release {

    String name();

    /** Returns the command that runs {@code revtree} in a new JVM. */
    List<String> commandLine(String... arguments);

    /** Runs a command in this JVM. */
    Result run(Map<String, String> environment, String... arguments);

    /** Opens a store as a user's program does, in order to write to one node. */
    Program open(String store, String path);

    /** Runs a command that must succeed, and returns its output. */
    default String output(Map<String, String> environment, String... arguments) {
        Result result = run(environment, arguments);
        assertThat(result.code()).as("%s: %s", name(), result).isZero();
        return result.out().strip();
    }

    /** Returns the ids of the commits that have changed a path, newest first. */
    default List<String> log(Map<String, String> environment, String path) {
        return output(environment, "log", "--long", path)
                .lines()
                .map(line -> line.substring(0, line.indexOf('\t')))
                .toList();
    }

    /** A program that has a store open, with the function that commits a value. */
    record Program(IntConsumer commit, AutoCloseable root, AutoCloseable store) {
        void close() {
            assertAll(root::close, store::close);
        }
    }

    /** This build. */
    record Current(Path folder) implements Release {

        @Override
        public String name() {
            return "this build";
        }

        @Override
        public List<String> commandLine(String... arguments) {
            Stream<String> java = Stream.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "--enable-native-access=ALL-UNNAMED",
                    "-cp",
                    System.getProperty("java.class.path"),
                    Main.class.getName());
            return Stream.concat(java, Stream.of(arguments)).toList();
        }

        @Override
        public Result run(Map<String, String> environment, String... arguments) {
            CommandLineRun revtree = new CommandLineRun(folder).with("REVTREE_STORE", "");
            environment.forEach(revtree::with);
            return revtree.run(arguments);
        }

        @Override
        public Program open(String url, String path) {
            KvStore store = KvStores.open(url);
            ConfigRoot root = ConfigRoot.load(store);
            return new Program(value -> root.setField(path, "value", value), root, store);
        }
    }

    /** An earlier release, from its jar. */
    record Earlier(String name, EarlierLibrary library) implements Release {

        @Override
        public List<String> commandLine(String... arguments) {
            return EarlierLibrary.commandLine(name, arguments);
        }

        @Override
        public Result run(Map<String, String> environment, String... arguments) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            ByteArrayOutputStream err = new ByteArrayOutputStream();
            ClassLoader before = Thread.currentThread().getContextClassLoader();
            Thread.currentThread().setContextClassLoader(library); // or the release would find the stores of this build
            try {
                Class<?> type = library.loadClass("io.revtree.cli.terminal.Terminal");
                Object terminal = type.getConstructor(
                                InputStream.class, OutputStream.class, OutputStream.class, Map.class)
                        .newInstance(InputStream.nullInputStream(), out, err, environment);
                Method run = library.loadClass(Main.class.getName()).getDeclaredMethod("run", type, String[].class);
                run.setAccessible(true);
                int code = (int) run.invoke(null, terminal, arguments);
                return new Result(String.join(" ", arguments), code, out.toString(UTF_8), err.toString(UTF_8));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            } finally {
                Thread.currentThread().setContextClassLoader(before);
            }
        }

        @Override
        public Program open(String url, String path) {
            Object store = library.callStatic("store.KvStores", "open", url);
            Object root = library.callStatic("ConfigRoot", "load", store);
            return new Program(
                    value -> library.call(root, "setField", path, "value", value), (AutoCloseable) root, (AutoCloseable)
                            store);
        }
    }
}
