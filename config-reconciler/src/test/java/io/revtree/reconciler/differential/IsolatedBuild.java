package io.revtree.reconciler.differential;

import io.revtree.EarlierLibrary;
import io.revtree.spi.SecretCipher;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.slf4j.spi.SLF4JServiceProvider;

/** One build in a class loader of its own, with the script, its adapter, and the cipher and the log of the histories. */
final class IsolatedBuild extends URLClassLoader {

    private final Path folder;

    private IsolatedBuild(Path folder, List<Path> classPath) {
        super(
                Stream.concat(Stream.of(folder), classPath.stream())
                        .filter(entry -> !entry.getFileName().toString().startsWith("slf4j-simple"))
                        .map(IsolatedBuild::url)
                        .toArray(URL[]::new),
                ClassLoader.getPlatformClassLoader());
        this.folder = folder;
    }

    /** @param folder an empty folder */
    static IsolatedBuild current(Path folder) {
        return new IsolatedBuild(
                folder,
                Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .map(Path::of)
                        .toList());
    }

    /** Loads a release, and compiles its adapter, whose source is a resource. Skips the test if the release is not built. */
    static IsolatedBuild release(Path folder, String version, String adapter) throws IOException, URISyntaxException {
        List<Path> classPath = new ArrayList<>();
        try (EarlierLibrary library = new EarlierLibrary(version)) {
            for (URL entry : library.getURLs()) {
                classPath.add(Path.of(entry.toURI()));
            }
        }
        classPath.add(Path.of(IsolatedBuild.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI()));
        Path source = folder.resolve(adapter + ".java");
        try (InputStream text =
                Objects.requireNonNull(IsolatedBuild.class.getResourceAsStream(adapter + ".java.txt"))) {
            Files.copy(text, source);
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        String joined = classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        if (ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                errors,
                                errors,
                                "-proc:none",
                                "-cp",
                                joined,
                                "-d",
                                folder.toString(),
                                source.toString())
                != 0) {
            throw new IllegalStateException(adapter + " does not compile against release " + version + ":\n"
                    + errors.toString(StandardCharsets.UTF_8));
        }
        return new IsolatedBuild(folder, classPath);
    }

    @SuppressWarnings("unchecked") // the script is of another class loader, so only its interface is known here
    LongFunction<List<String>> script(String adapter) throws IOException, ReflectiveOperationException {
        Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        Files.writeString(services.resolve(SecretCipher.class.getName()), SeededCipher.class.getName());
        Files.writeString(services.resolve(SLF4JServiceProvider.class.getName()), TranscriptLog.class.getName());
        return (LongFunction<List<String>>) loadClass(HistoryScript.class.getName())
                .getConstructor(String.class, Path.class)
                .newInstance(adapter, folder.resolve("keys"));
    }

    private static URL url(Path entry) {
        try {
            return entry.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
