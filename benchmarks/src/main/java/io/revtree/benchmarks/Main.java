package io.revtree.benchmarks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/** Command line that runs benchmarks and prints their results in a table with the goals. */
public final class Main {

    private static final String USAGE = """
        usage: run [-q] [-h] [JMH options] [PATTERN...]

        Runs the benchmarks whose names match a pattern, or all if there is none, and prints the medians of their
        forks beside the goals.

          -q            quick: one fork, few and short iterations; good for orders of magnitude
          -h            this text
          -l, -lp       list the benchmarks, and their parameters
          -p url=URL[,URL]  servers for the benchmarks of engines, as redis://127.0.0.1:6379/{tree}, where {tree}
                        stands for the name of the tree. The benchmarks write, compact and delete a lot: use
                        servers that nobody else uses
          -p redis=URL  server on which reconcilers and agents run
          -p etcd=URL   etcd on which revtree serve is compared with etcd's gateway, with {tree} as above
          -p children=1000, -prof gc, -jvmArgs "-Xms8g -Xmx8g", -f 3 and so on: options of JMH

        REVTREE_BENCHMARKS names the folder for stores on disk; choose one on a real disk.
        """;

    /** Benchmarks that need a server: the prefix of their names, by the parameter that names the server. */
    private static final Map<String, String> SERVERS =
            new TreeMap<>(Map.of("etcd", "ServedEtcd", "postgres", "Postgres", "redis", "Redis", "url", "Engine"));

    private Main() {}

    public static void main(String[] args) throws RunnerException, CommandLineOptionException {
        List<String> arguments = new ArrayList<>(Arrays.asList(args));
        boolean quick = arguments.remove("-q");
        CommandLineOptions options = new CommandLineOptions(arguments.toArray(String[]::new));
        if (options.shouldHelp()) {
            System.out.print(USAGE);
        } else if (options.shouldList()) {
            new Runner(options).list();
        } else if (options.shouldListWithParams()) {
            new Runner(options).listWithParams(options);
        } else if (options.shouldListProfilers()) {
            options.listProfilers();
        } else {
            run(options, quick);
        }
    }

    private static void run(CommandLineOptions options, boolean quick) throws RunnerException {
        ChainedOptionsBuilder builder =
                new OptionsBuilder().parent(options).shouldDoGC(true).shouldFailOnError(true);
        if (quick) {
            builder.forks(1)
                    .warmupTime(TimeValue.seconds(1))
                    .measurementTime(TimeValue.seconds(1))
                    .param("commits", "20000")
                    .param("rounds", "10")
                    .param("warmupSeconds", "15")
                    .param("imports", "2")
                    .param("objects", "1000000");
        }
        List<String> withoutServer = new ArrayList<>();
        SERVERS.forEach((parameter, benchmarks) -> {
            if (!options.getParameter(parameter).hasValue()) {
                builder.exclude("\\." + benchmarks);
                withoutServer.add("-p " + parameter + "=URL");
            }
        });
        try {
            print(new Figures(new Runner(builder.build()).run()));
        } finally {
            if (!withoutServer.isEmpty()) {
                System.out.println();
                System.out.println("Benchmarks of networked engines were skipped; to run them, name a server with "
                        + String.join(", ", withoutServer) + " (see docs/maintainers/benchmarks.md).");
            }
        }
    }

    private static void print(Figures figures) {
        System.out.println();
        System.out.println("| what | goal | measured | reached |");
        System.out.println("|---|---|---|---|");
        for (Goal goal : Goal.ALL) {
            String row = goal.row(figures);
            if (!row.isEmpty()) {
                System.out.println(row);
            }
        }
    }
}
