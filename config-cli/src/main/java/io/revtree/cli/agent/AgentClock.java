package io.revtree.cli.agent;

import io.revtree.cli.terminal.CommandEnd;
import java.time.Duration;
import java.time.Instant;

/** The time of an agent, and the signal that stops it. Thread-safe. */
interface AgentClock {
    /** Returns the time of day, which must not jump while the agent runs. */
    Instant now();

    /** Waits for some time, and returns true as soon as the agent is to stop. */
    boolean stopsWithin(Duration time);

    static AgentClock until(CommandEnd end) {
        Instant start = Instant.now();
        long startNanos = System.nanoTime();
        return new AgentClock() {
            @Override
            public Instant now() {
                return start.plusNanos(System.nanoTime() - startNanos);
            }

            @Override
            public boolean stopsWithin(Duration time) {
                return end.isOverWithin(time);
            }
        };
    }
}
