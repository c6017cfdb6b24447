package io.revtree.benchmarks.comparison;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The library, server and command line of one version, each started at its first use. Operations share them, because warming up a JVM takes
 * longer than measuring it. Not thread-safe.
 */
final class ComparedVersion implements AutoCloseable {

    private final RevtreeJar jar;
    private final Testbed libraryTestbed = new Testbed();
    private final Testbed serverTestbed = new Testbed();
    private final Testbed commandTestbed = new Testbed();
    private @Nullable Process library;
    private @Nullable ComparedServer server;
    private @Nullable CommandWorkloads commands;

    ComparedVersion(RevtreeJar jar) {
        this.jar = jar;
    }

    /** Takes a turn of one of the {@link LibraryWorkloads}. */
    double libraryTurn(String operation) throws IOException {
        if (library == null) {
            library = jar.startLibrary(libraryTestbed);
        }
        library.outputWriter(StandardCharsets.UTF_8)
                .append(operation)
                .append('\n')
                .flush();
        return Double.parseDouble(libraryTestbed.readLine(library, operation + " of " + jar.name()));
    }

    ComparedServer server() throws IOException, InterruptedException {
        if (server == null) {
            server = ComparedRevtree.start(jar, serverTestbed);
        }
        return server;
    }

    CommandWorkloads commands() throws IOException, InterruptedException {
        if (commands == null) {
            commands = new CommandWorkloads(jar, commandTestbed);
        }
        return commands;
    }

    @Override
    public void close() {
        libraryTestbed.close();
        serverTestbed.close();
        commandTestbed.close();
    }
}
