package io.revtree.benchmarks.comparison;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The program behind {@code benchmarks/compare}. It fails if an operation fails, and never because of a time. */
final class ReleaseComparison {

    private static final int CONNECTIONS = 32;

    private static final List<Row> ROWS = List.of(
            library("commit-memory", "single commits, with an untimed prune after each 50,000"),
            library("commit-rocksdb", "single synced commits"),
            library("transact-alone", "one read and one update"),
            library("transact-serializable", "three reads and one update; the release runs the row above"),
            library("transact-threads", "32 threads on different children"),
            library("bulk-add", "children, added in one commit"),
            library("read", "one child by its path"),
            library("diff", "10 changes"),
            library("merge", "preview of 10 changes against 10"),
            library("log", "one child in 5,000 commits"),
            new Row(
                    "http-read",
                    "32 connections",
                    10,
                    version -> version.server().reads(CONNECTIONS)),
            new Row(
                    "http-commit",
                    "32 connections",
                    12,
                    version -> version.server().commits(CONNECTIONS)),
            new Row("cli-get", "one node", 1, version -> version.commands()::get),
            new Row(
                    "cli-remote",
                    "get of one node with --server",
                    1,
                    version -> () -> version.commands().getFrom(version.server())),
            new Row("cli-help", "the list of commands", 1, version -> version.commands()::help),
            new Row("cli-set", "one field", 1, version -> version.commands()::set),
            new Row("cli-import", "a file that changes 10,000 nodes", 1, version -> version.commands()::importFile));

    private record Row(String name, String description, int warmupTurns, Preparation preparation) {

        String title() {
            return name + ": " + description;
        }
    }

    private interface Preparation {
        Workload prepare(ComparedVersion version) throws IOException, InterruptedException;
    }

    private ReleaseComparison() {}

    private static Row library(String name, String description) {
        return new Row(name, description, 1, version -> () -> version.libraryTurn(name));
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<String> releases = List.copyOf(RevtreeJar.releases().keySet());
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
        try (Testbed jars = new Testbed();
                ComparedVersion own = new ComparedVersion(RevtreeJar.ofThisBuild());
                ComparedVersion other = new ComparedVersion(RevtreeJar.ofRelease(release, jars.file("revtree.jar")))) {
            RatioTable.printHead("this build", release);
            for (Row row : rows) {
                RatioTable.measure(
                        row.title(),
                        row.warmupTurns(),
                        row.preparation().prepare(own),
                        row.preparation().prepare(other));
            }
        }
    }
}
