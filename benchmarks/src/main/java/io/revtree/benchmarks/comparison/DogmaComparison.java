package io.revtree.benchmarks.comparison;

import java.io.IOException;

/** The program behind {@code benchmarks/dogma}. Its arguments are the version of Central Dogma and its class path. */
final class DogmaComparison {

    private DogmaComparison() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (Testbed ownTestbed = new Testbed();
                Testbed otherTestbed = new Testbed()) {
            ComparedServer dogma = ComparedDogma.start(arguments[1], otherTestbed);
            ComparedServer revtree = ComparedRevtree.start(RevtreeJar.ofThisBuild(), ownTestbed);
            RatioTable.printHead("Revtree", "Central Dogma " + arguments[0]);
            // The history comes first, while both servers have about the same number of commits.
            RatioTable.measure(
                    "history of one record in 500 commits", 20, revtree.histories(500), dogma.histories(500));
            RatioTable.measure("reads, 32 connections", 20, revtree.reads(32), dogma.reads(32));
            RatioTable.measure("reads, 1 connection", 2, revtree.reads(1), dogma.reads(1));
            RatioTable.measure("commits, 32 connections", 15, revtree.commits(32), dogma.commits(32));
            RatioTable.measure("commits, 1 connection", 2, revtree.commits(1), dogma.commits(1));
        }
    }
}
