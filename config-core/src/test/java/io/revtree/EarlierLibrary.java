package io.revtree;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.revtree.store.KvStore;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * An earlier release, run from its {@code revtree.jar}: as a library that is called by reflection, or as a
 * {@link #commandLine command line}. It has the third-party libraries of the running test, and no class of this build. A
 * {@link KvStore} of this build can be an argument of any call, so both can work on one store in memory.
 *
 * <p>From release 0.4 on, {@code .ci/build-release} builds the jar, and {@code -Drevtree.it.jars} names its folder. Without both, a
 * test is skipped.
 */
public final class EarlierLibrary extends URLClassLoader {

    private static final Path RELEASES =
            Path.of(System.getProperty("basedir", "."), "..", "integration-tests", "releases");

    private static final List<Path> THIRD_PARTY = Arrays.stream(
                    System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(EarlierLibrary::isThirdParty)
            .toList();

    /** Loads a release, such as {@code 0.3}. */
    public EarlierLibrary(String version) {
        super(classPath(version).map(EarlierLibrary::url).toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /**
     * Returns the command that runs {@code revtree} of a release in a new JVM. It needs the libraries of {@code config-cli}. The jars before
     * 0.4 have no protoc, so their schemas are given as descriptor sets.
     */
    public static List<String> commandLine(String version, String... arguments) {
        Stream<String> java = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath(version).map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                "io.revtree.cli.Main");
        return Stream.concat(java, Stream.of(arguments)).toList();
    }

    /** Returns whether an entry of a class path is a jar without files of Revtree. */
    private static boolean isThirdParty(Path entry) {
        if (!entry.toString().endsWith(".jar")) {
            return false;
        }
        try (ZipFile jar = new ZipFile(entry.toFile())) {
            return jar.stream().noneMatch(file -> file.getName().startsWith("io/revtree/"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Path> classPath(String version) {
        Path jar = RELEASES.resolve(version).resolve("revtree.jar");
        if (Files.notExists(jar)) {
            String built = System.getProperty("revtree.it.jars", "");
            assumeFalse(
                    built.isEmpty(),
                    "the release is not built; run .ci/build-release " + version + " integration-tests/releases");
            jar = Path.of(built, version, "revtree.jar");
        }
        try {
            return Stream.concat(Stream.of(jar.toRealPath()), THIRD_PARTY.stream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Calls a static method of a class in {@code io.revtree}. */
    public Object callStatic(String type, String method, Object... arguments) {
        try {
            return invoke(loadClass("io.revtree." + type), null, method, arguments);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Calls a method of an object of the earlier release. */
    public Object call(Object target, String method, Object... arguments) {
        return invoke(target.getClass(), target, method, arguments);
    }

    /** Lets a root of the earlier release prune all but the newest and the tagged commits, and collect garbage. */
    public void pruneAndCollect(Object root, Duration grace) {
        call(root, "prune", call(callStatic("Retention", "latestAndTagged"), "grace", grace));
        call(root, "collectGarbage");
    }

    /** Returns the result of a method, or its class for a method without one. */
    private Object invoke(Class<?> type, @Nullable Object target, String name, Object[] given) {
        Object[] arguments = Arrays.stream(given)
                .map(each -> each instanceof KvStore ? new StoreBridge(this).toEarlier(each) : each)
                .toArray();
        Method method = Arrays.stream(type.getMethods())
                .filter(each -> each.getName().equals(name) && takes(each, arguments))
                .findFirst()
                .orElseThrow();
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(this); // or the release would find the services of this build
        try {
            return Objects.requireNonNullElse(method.invoke(target, arguments), type);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException fault ? fault : new IllegalStateException(e);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static boolean takes(Method method, Object[] arguments) {
        MethodType boxed =
                MethodType.methodType(void.class, method.getParameterTypes()).wrap();
        return method.getParameterCount() == arguments.length
                && IntStream.range(0, arguments.length)
                        .allMatch(i -> boxed.parameterType(i).isInstance(arguments[i]));
    }
}
