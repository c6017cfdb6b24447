package io.revtree.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The program behind {@code benchmarks/compare}. It fails if an operation fails, and never because of a time. */
final class ReleaseComparison {

    private static final int CONNECTIONS = 32;

    private static final List<Row> ROWS = List.of(
            library("commit-memory", "single commits, with an untimed prune after each 50,000"),
            library("commit-rocksdb", "single synced commits"),
            library("transact-alone", "one read and one update"),
            library("transact-serializable", "three reads and one update"),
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
                    60, // a server compiles for about 40 s of this load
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
        if (arguments.length == 0 || !Files.isRegularFile(Path.of(arguments[0]))) {
            boolean isHelp =
                    List.of(arguments).contains("-h") || List.of(arguments).contains("--help");
            (isHelp ? System.out : System.err).println(usage());
            System.exit(isHelp ? 0 : 2);
        }
        List<String> words = List.of(arguments).subList(1, arguments.length);
        for (String word : words) {
            if (ROWS.stream().noneMatch(row -> row.name().startsWith(word))) {
                System.err.println("compare: unexpected argument '" + word + "'\n" + usage());
                System.exit(2);
            }
        }
        compare(
                new RevtreeJar("other", Path.of(arguments[0]).toAbsolutePath()),
                ROWS.stream()
                        .filter(row -> words.isEmpty() || words.stream().anyMatch(row.name()::startsWith))
                        .toList());
    }

    private static String usage() {
        return "usage: compare JAR [OPERATION...]\n\n"
                + "JAR is the revtree.jar of another build. The default is all operations. The beginning of a name, such as http, selects several.\n"
                + ROWS.stream().map(row -> "\n  " + row.title()).collect(Collectors.joining());
    }

    private static void compare(RevtreeJar jar, List<Row> rows) throws IOException, InterruptedException {
        try (ComparedVersion own = new ComparedVersion(RevtreeJar.ofThisBuild());
                ComparedVersion other = new ComparedVersion(jar)) {
            RatioTable.printHead("this build", jar.name());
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
