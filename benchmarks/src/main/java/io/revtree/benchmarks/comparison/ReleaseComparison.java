package io.revtree.benchmarks.comparison;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The program behind {@code benchmarks/compare}. It fails if an operation fails, and never because of a time. */
final class ReleaseComparison {

    private static final int CONNECTIONS = 32;

    private static final List<Row> ROWS = List.of(
            library("commit-memory", "single commits, with an untimed prune after each 50,000", 2),
            library("commit-rocksdb", "single synced commits", 8),
            library("bulk-add", "children, added in one commit", 4),
            library("read", "one child by its path", 3),
            library("diff", "10 changes", 5),
            library("merge", "preview of 10 changes against 10", 5),
            library("log", "one child in 5,000 commits", 5),
            new Row(
                    "http-read",
                    "32 connections",
                    10,
                    (jar, testbed) -> ComparedRevtree.start(jar, testbed).reads(CONNECTIONS)),
            new Row(
                    "http-commit",
                    "32 connections",
                    15,
                    (jar, testbed) -> ComparedRevtree.start(jar, testbed).commits(CONNECTIONS)),
            new Row("cli-get", "one node", 1, (jar, testbed) -> new CommandWorkloads(jar, testbed)::get),
            new Row("cli-set", "one field", 1, (jar, testbed) -> new CommandWorkloads(jar, testbed)::set),
            new Row(
                    "cli-import",
                    "a file that changes 10,000 nodes",
                    1,
                    (jar, testbed) -> new CommandWorkloads(jar, testbed)::importFile));

    private record Row(String name, String description, int warmupTurns, Preparation preparation) {

        String title() {
            return name + ": " + description;
        }
    }

    private interface Preparation {
        Workload prepare(RevtreeJar jar, Testbed testbed) throws IOException, InterruptedException;
    }

    private ReleaseComparison() {}

    private static Row library(String name, String description, int warmupTurns) {
        return new Row(name, description, warmupTurns, (jar, testbed) -> jar.library(testbed, name));
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<String> releases = RevtreeJar.releases();
        List<String> words = new ArrayList<>(List.of(arguments));
        if (words.contains("-h") || words.contains("--help")) {
            System.out.println(usage(releases));
            return;
        }
        String release = !words.isEmpty() && releases.contains(words.get(0))
                ? words.remove(0)
                : releases.get(releases.size() - 1);
        for (String word : words) {
            if (ROWS.stream().noneMatch(row -> row.name().startsWith(word))) {
                System.err.println("compare: unexpected argument '" + word + "'\n" + usage(releases));
                System.exit(2);
            }
        }
        compare(
                release,
                ROWS.stream()
                        .filter(row -> words.isEmpty() || words.stream().anyMatch(row.name()::startsWith))
                        .toList());
    }

    private static String usage(List<String> releases) {
        return "usage: compare [" + String.join(" | ", releases) + "] [OPERATION...]\n\n"
                + "The default is the last release, and all operations. The beginning of a name, such as http, selects several.\n"
                + ROWS.stream().map(row -> "\n  " + row.title()).collect(Collectors.joining());
    }

    private static void compare(String release, List<Row> rows) throws IOException, InterruptedException {
        try (Testbed jars = new Testbed()) {
            RevtreeJar own = RevtreeJar.ofThisBuild();
            RevtreeJar other = RevtreeJar.ofRelease(release, jars.file("revtree.jar"));
            RatioTable.printHead(own.name(), other.name());
            for (Row row : rows) {
                // Each row has new processes, so that its result does not depend on the selection.
                try (Testbed ownTestbed = new Testbed();
                        Testbed otherTestbed = new Testbed()) {
                    RatioTable.measure(
                            row.title(),
                            row.warmupTurns(),
                            row.preparation().prepare(own, ownTestbed),
                            row.preparation().prepare(other, otherTestbed));
                }
            }
        }
    }
}
