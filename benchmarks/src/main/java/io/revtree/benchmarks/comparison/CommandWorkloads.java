package io.revtree.benchmarks.comparison;

import io.revtree.Schema;
import io.revtree.benchmarks.proto.Fleet;
import java.io.IOException;
import java.nio.file.Files;

/** Commands as whole processes, on a RocksDB store with all {@link JsonUnits}. A turn is one command. Not thread-safe. */
final class CommandWorkloads {

    private static final String FILE = "fleet.json";
    private static final String PATH = JsonUnits.path(JsonUnits.COUNT - 1);

    private final RevtreeJar jar;
    private final Testbed testbed;
    private long version;

    CommandWorkloads(RevtreeJar jar, Testbed testbed) throws IOException, InterruptedException {
        this.jar = jar;
        this.testbed = testbed;
        createStore(jar, testbed);
    }

    /** Lets a version create the store, which so has that version's format. */
    static void createStore(RevtreeJar jar, Testbed testbed) throws IOException, InterruptedException {
        Files.write(
                testbed.file("fleet.binpb"),
                Schema.of(Fleet.getDescriptor()).files().toByteArray());
        Files.writeString(testbed.file(FILE), JsonUnits.fleet(0));
        String brief = "-XX:TieredStopAtLevel=1";
        jar.run(
                testbed,
                brief,
                "init",
                "--schema",
                "fleet.binpb",
                "--root",
                Fleet.getDescriptor().getFullName());
        jar.run(testbed, brief, "import", FILE);
    }

    double get() throws IOException, InterruptedException {
        return run("get", PATH);
    }

    double getFrom(ComparedServer server) throws IOException, InterruptedException {
        return printing(JsonUnits.id(JsonUnits.COUNT - 1), "remote", "get", PATH, "--server", server.url());
    }

    double help() throws IOException, InterruptedException {
        return printing("cherry-pick", "help", "--help");
    }

    private double printing(String expected, String archive, String... arguments)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        String output = jar.run(testbed, archiveOption(archive), arguments);
        double perSecond = 1e9 / (System.nanoTime() - began);
        if (!output.contains(expected)) {
            throw new IllegalStateException(arguments[0] + " of " + jar.name() + " lacks " + expected + ": " + output);
        }
        return perSecond;
    }

    double set() throws IOException, InterruptedException {
        return run("set", PATH, "serial_number=" + JsonUnits.serialNumber(++version));
    }

    double importFile() throws IOException, InterruptedException {
        Files.writeString(testbed.file(FILE), JsonUnits.fleet(++version));
        return run("import", FILE);
    }

    private double run(String... arguments) throws IOException, InterruptedException {
        long began = System.nanoTime();
        String output = jar.run(testbed, archiveOption(arguments[0]), arguments);
        double perSecond = 1e9 / (System.nanoTime() - began);
        String stored = arguments[0].equals("get") ? output : jar.run(testbed, archiveOption("get"), "get", PATH);
        if (!stored.contains(JsonUnits.serialNumber(version))) {
            throw new IllegalStateException(
                    PATH + " of " + jar.name() + " lacks " + JsonUnits.serialNumber(version) + ": " + stored);
        }
        return perSecond;
    }

    /** The launcher would make its archive of classes in the background, during the measurement. So the first turn makes one. */
    private String archiveOption(String command) {
        String archive = command + ".jsa";
        return (Files.exists(testbed.file(archive)) ? "-XX:SharedArchiveFile=" : "-XX:ArchiveClassesAtExit=") + archive;
    }
}
