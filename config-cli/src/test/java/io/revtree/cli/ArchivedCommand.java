package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The command line as a process with an archive of its classes, which saves a third of each start. For scripts with many commands. */
final class ArchivedCommand {

    private static @Nullable String command;

    private ArchivedCommand() {}

    /** Returns the command for a shell. The first call makes the archive. */
    static synchronized String get() throws IOException {
        if (command == null) {
            Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "command");
            String template =
                    "'%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC '-Xlog:cds*=off' '-XX:%s=%s/classes.jsa' -jar '%s'";
            String home = System.getProperty("java.home");
            Path jar = runnableJar(folder);
            Files.writeString(folder.resolve("a.proto"), "syntax = 'proto3'; message Root { string name = 1; }");
            String init = template.formatted(home, "ArchiveClassesAtExit", folder, jar)
                    + " init --schema a.proto --root Root --store rocksdb:store";
            try {
                ProgramRun.of(folder, List.of("sh", "-c", init), Map.of()).succeeds();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException(e);
            }
            command = template.formatted(home, "SharedArchiveFile", folder, jar);
        }
        return command;
    }

    /** Writes a jar that only names the others. As an option, the access to native code would slow the start down. */
    private static Path runnableJar(Path folder) throws IOException {
        Manifest manifest = new Manifest();
        Map.of(
                        "Manifest-Version",
                        "1.0",
                        "Main-Class",
                        Main.class.getName(),
                        "Enable-Native-Access",
                        "ALL-UNNAMED",
                        "Class-Path",
                        jars(folder))
                .forEach(manifest.getMainAttributes()::putValue);
        Path jar = folder.resolve("revtree.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    /** Returns the class path with a jar in place of each folder, since the JVM archives only the classes of jars. */
    private static String jars(Path folder) {
        List<String> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (entry.endsWith(".jar")) {
                jars.add(entry);
            } else if (!entry.isEmpty() && Files.isDirectory(Path.of(entry))) {
                String jar = folder.resolve(jars.size() + ".jar").toString();
                assertThat(ToolProvider.findFirst("jar")
                                .orElseThrow()
                                .run(System.out, System.err, "-c0Mf", jar, "-C", entry, "."))
                        .isZero();
                jars.add(jar);
            }
        }
        return jars.stream().map(jar -> Path.of(jar).toUri().toString()).collect(Collectors.joining(" "));
    }
}
