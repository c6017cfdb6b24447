package io.revtree.benchmarks.comparison;

import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.IntStream;

/** A Markdown table on stdout, with a row for each pair of workloads. A ratio compares adjacent turns, since a machine's speed drifts. */
final class RatioTable {

    /** Even, so that each side goes first equally often. */
    private static final int TURNS = 6;

    private RatioTable() {}

    static void printHead(String own, String other) {
        System.out.println("| operation | " + own + ", per second | " + other
                + ", per second | ratio, median | lowest to highest |");
        System.out.println("|---|---|---|---|---|");
    }

    /** Runs two workloads in turns, and prints their row. */
    static void measure(String operation, int warmupTurns, Workload own, Workload other)
            throws IOException, InterruptedException {
        for (int turn = 0; turn < warmupTurns; turn++) {
            own.turn();
            other.turn();
        }
        double[] owns = new double[TURNS];
        double[] others = new double[TURNS];
        for (int turn = 0; turn < TURNS; turn += 2) {
            owns[turn] = undisturbed(own);
            others[turn] = undisturbed(other);
            others[turn + 1] = undisturbed(other);
            owns[turn + 1] = undisturbed(own);
        }
        double[] ratios = IntStream.range(0, TURNS)
                .mapToDouble(turn -> owns[turn] / others[turn])
                .sorted()
                .toArray();
        System.out.printf(
                "| %s | %s | %s | %s | %s to %s |%n",
                operation, median(owns), median(others), median(ratios), number(ratios[0]), number(ratios[TURNS - 1]));
    }

    private static double undisturbed(Workload workload) throws IOException, InterruptedException {
        Testbed.awaitIdle();
        return workload.turn();
    }

    private static String median(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        return number((sorted[TURNS / 2 - 1] + sorted[TURNS / 2]) / 2);
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 20 ? "%.2f" : "%,.0f", value);
    }
}
