package io.revtree.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Times {@code find --format ansible} as a process on RocksDB. Each host has four layers, two own variables and forty inherited ones. */
@Fork(value = 1, jvmArgs = "-Xmx1g")
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
public class PrintedInventory extends SideBySide {
    private static final int HOSTS = 10_000;
    private static final int GROUPS_OF_A_KIND = 20;
    private static final int RUNS = 5;

    private Path folder;

    /** The mean time of a run. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class InventoryTime {
        public double seconds;
    }

    static Stream<Goal> goals() {
        return Stream.of(new Goal(
                "effective inventory of 10,000 hosts",
                "s",
                true,
                5,
                figures -> figures.counter("PrintedInventory.print", "seconds")));
    }

    @Setup(Level.Iteration)
    public void fill() throws IOException {
        folder = FreshStore.newFolder();
        Path groups = Files.createDirectories(folder.resolve("groups"));
        Path hosts = Files.createDirectories(folder.resolve("hosts"));
        Files.writeString(groups.resolve("all.yaml"), variables("all", 0));
        for (String kind : List.of("site", "role", "model")) {
            for (int i = 0; i < GROUPS_OF_A_KIND; i++) {
                Files.writeString(groups.resolve(kind + i + ".yaml"), variables(kind, i));
            }
        }
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < HOSTS; i++) {
            int[] of = random.ints(3, 0, GROUPS_OF_A_KIND).toArray();
            Files.writeString(
                    hosts.resolve("h" + i + ".yaml"),
                    "{groups: [site%d, role%d, model%d], ansible_host: h%d.example, asn: %d}"
                            .formatted(of[0], of[1], of[2], i, i));
        }
        List<String> printed =
                run("infer", hosts.toString(), groups.toString(), "--inherits", "Host=/groups/all,groups");
        Path schema = Files.write(
                folder.resolve("net.proto"),
                printed.subList(printed.indexOf("syntax = \"proto3\";"), printed.lastIndexOf("}") + 1));
        run("init", "--schema", schema.toString(), "--root", "config.Root");
        run("import", groups.toString(), "/groups");
        run("import", hosts.toString(), "/hosts");
        // The script makes an archive of classes in the background, which later runs use.
        do {
            printInventory();
        } while (Files.exists(CommandStarts.own().resolve("config-cli/target/revtree.jar.jsa.new")));
    }

    private static String variables(String kind, int number) {
        List<String> values = List.of(
                "value of " + kind + number,
                "" + number,
                "true",
                "[a.example, b.example]",
                "{server: c.example, port: 123}");
        return IntStream.range(0, 10)
                .mapToObj(i -> kind + "_setting" + i + ": " + values.get(i % values.size()))
                .collect(Collectors.joining("\n"));
    }

    @TearDown(Level.Iteration)
    public void drop() {
        FreshStore.delete(folder);
    }

    @Benchmark
    public void print(InventoryTime time) {
        Side side = new Side();
        for (int i = 0; i < RUNS; i++) {
            side.time(1, this::printInventory);
        }
        time.seconds = side.millis() / 1000;
    }

    private void printInventory() {
        long complete = run("find", "/hosts/*", "--format", "ansible", "--group-by", "groups").stream()
                .filter(line -> line.startsWith("\"h") && line.contains("all_setting0"))
                .count();
        if (complete != HOSTS) {
            throw new IllegalStateException("only " + complete + " hosts have inherited values");
        }
    }

    private List<String> run(String... arguments) {
        return CommandStarts.output("rocksdb:" + folder.resolve("store"), folder, arguments);
    }
}
