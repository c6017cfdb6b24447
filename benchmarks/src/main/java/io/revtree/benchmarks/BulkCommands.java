package io.revtree.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Times {@code infer}, the import of a table and {@code set --where} as processes on RocksDB, in turns with imports of one YAML file. */
@Fork(value = 1, jvmArgs = "-Xmx1g")
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
public class BulkCommands extends SideBySide {

    private static final int FILES = 10_000;
    private static final int ROWS = 100_000;
    private static final int RUNS = 3;

    private Path folder;
    private int stores;

    /** The mean times of the imports of YAML, and those of the commands relative to them. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Times {
        public double smallSeconds;
        public double largeSeconds;
        public double infer;
        public double table;
        public double changedTable;
        public double set;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("import of 10,000 nodes from one YAML file", "s", Double.NaN, "smallSeconds"),
                goal("infer from 10,000 files relative to that", "times", 2, "infer"),
                goal("import of 100,000 nodes from one YAML file", "s", Double.NaN, "largeSeconds"),
                goal("import of 100,000 new rows relative to that", "times", 2, "table"),
                goal("import of 100,000 changed rows relative to that", "times", 2, "changedTable"),
                goal("set --where on 100,000 nodes relative to that", "times", 2, "set"));
    }

    private static Goal goal(String what, String unit, double limit, String counter) {
        return new Goal(what, unit, true, limit, figures -> figures.counter("BulkCommands.besideYaml", counter));
    }

    @Setup(Level.Iteration)
    public void write() throws IOException {
        folder = FreshStore.newFolder();
        Path devices = Files.createDirectories(folder.resolve("devices"));
        List<String> items = new ArrayList<>(List.of("devices:"));
        List<String> rows = new ArrayList<>(List.of("name,role,vlan,mtu,enabled,address,bgp.asn"));
        for (int i = 0; i < ROWS; i++) {
            Object[] values = {
                "sw-" + i,
                i % 8 == 0 ? "spine" : "leaf",
                1 + i % 4000,
                1500,
                "10.0." + (i >> 8 & 255) + "." + (i & 255),
                64_512 + i
            };
            String node = """
                    name: %s
                    role: %s
                    vlan: %s
                    mtu: %s
                    enabled: true
                    address: %s
                    bgp:
                      asn: %s
                    """.formatted(values);
            items.add("- " + node.indent(2).strip());
            rows.add("%s,%s,%s,%s,true,%s,%s".formatted(values));
            if (i < FILES) {
                Files.writeString(devices.resolve(values[0] + ".yaml"), node);
            }
        }
        Files.write(folder.resolve("small.yaml"), items.subList(0, 1 + FILES));
        Files.write(folder.resolve("large.yaml"), items);
        Files.write(folder.resolve("large.csv"), rows);
        List<String> printed = run("infer", file("devices"));
        Files.write(
                folder.resolve("net.proto"),
                printed.subList(printed.indexOf("syntax = \"proto3\";"), printed.lastIndexOf("}") + 1));
        // The script makes an archive of classes in the background, which later runs use.
        do {
            importAnew(new Side(), "small.yaml");
        } while (Files.exists(CommandStarts.own().resolve("config-cli/target/revtree.jar.jsa.new")));
    }

    @TearDown(Level.Iteration)
    public void drop() {
        FreshStore.delete(folder);
    }

    @Benchmark
    public void besideYaml(Times times) {
        Side small = new Side();
        Side infer = new Side();
        Side large = new Side();
        Side table = new Side();
        Side set = new Side();
        Side changedTable = new Side();
        for (int i = 0; i < RUNS; i++) {
            importAnew(small, "small.yaml");
            infer.time(1, () -> run("infer", file("devices")));
            importAnew(large, "large.yaml");
            importAnew(table, "large.csv");
            set.time(1, () -> expect(ROWS + " nodes match", run("set", "/devices/*", "--where", "vlan>0", "mtu=9214")));
            changedTable.time(
                    1, () -> expect(ROWS + " values overwritten", run("import", file("large.csv"), "/devices")));
        }
        times.smallSeconds = small.millis() / 1000;
        times.largeSeconds = large.millis() / 1000;
        times.infer = infer.millis() / small.millis();
        times.table = table.millis() / large.millis();
        times.changedTable = changedTable.millis() / large.millis();
        times.set = set.millis() / large.millis();
    }

    private void importAnew(Side side, String name) {
        stores++;
        run("init", "--schema", file("net.proto"), "--root", "config.Root");
        side.time(1, () -> run("import", file(name), name.endsWith(".csv") ? "/devices" : "/"));
    }

    private static void expect(String words, List<String> lines) {
        if (lines.stream().noneMatch(line -> line.contains(words))) {
            throw new IllegalStateException("the command does not say " + words + ": " + lines);
        }
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    private List<String> run(String... arguments) {
        return CommandStarts.output("rocksdb:" + folder.resolve("store-" + stores), folder, arguments);
    }
}
