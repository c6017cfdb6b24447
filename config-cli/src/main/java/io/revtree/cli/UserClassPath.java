package io.revtree.cli;

import io.revtree.cli.terminal.Terminal;
import io.revtree.cli.terminal.UsageFault;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The jars and folders of a user's own store. A class loader serves every launcher and {@code java -jar} alike, and keeps the archive
 * of classes valid. {@code CLASSPATH} is not used, since it is set for other programs, and may have a second copy of a store.
 */
final class UserClassPath {

    private static final String VARIABLE = "REVTREE_CLASSPATH";

    private UserClassPath() {}

    /** Makes the classes visible to this thread and to those that it starts. Stores are searched with the context class loader. */
    static void install(Terminal terminal) {
        String entries = terminal.variable(VARIABLE);
        if (entries == null) {
            return;
        }
        List<URL> urls = new ArrayList<>();
        for (String entry : entries.split(File.pathSeparator, -1)) {
            try {
                for (Path file : files(entry)) {
                    urls.add(file.toRealPath().toUri().toURL());
                }
            } catch (IOException | InvalidPathException e) {
                throw new UsageFault(
                        VARIABLE + " has '" + entry + "', which cannot be read; name jars, folders of classes or"
                                + " FOLDER/*, separated by '" + File.pathSeparator + "'");
            }
        }
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(urls.toArray(URL[]::new), UserClassPath.class.getClassLoader()));
    }

    /** An empty entry, as after {@code "$UNSET:a.jar"}, must not bring in the working directory. */
    private static List<Path> files(String entry) throws IOException {
        if (!entry.endsWith("*")) {
            return entry.isEmpty() ? List.of() : List.of(Path.of(entry));
        }
        try (Stream<Path> files = Files.list(Path.of(entry.substring(0, entry.length() - 1)))) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }
}
