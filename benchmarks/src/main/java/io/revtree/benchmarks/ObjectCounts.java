package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.Maintenance.Collected;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Benchmark result: how many objects a garbage collection kept and deleted. */
@State(Scope.Thread)
@AuxCounters(AuxCounters.Type.EVENTS)
public class ObjectCounts {

    public double live;
    public double dead;

    long collect(ConfigRoot root) {
        Collected collected = root.collectGarbage();
        live = collected.live();
        dead = collected.dead();
        return collected.dead();
    }
}
