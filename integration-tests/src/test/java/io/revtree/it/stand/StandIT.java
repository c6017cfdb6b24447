package io.revtree.it.stand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Killing, restarting and pausing servers. */
@Tag("full")
class StandIT {

    /** The others are killed in the same way, by the tests of trees on them. */
    private static final Set<Topology> SHORT = Set.of(Topology.REDIS, Topology.ETCD_THREE);

    @ParameterizedTest(name = "{0}")
    @EnumSource
    void killedAndPausedServersAnswerAgainAtTheSameAddress(Topology topology) {
        assumeTrue(
                SHORT.contains(topology) || Boolean.getBoolean("revtree.it.long"),
                topology + " belongs to long runs: -Drevtree.it.long=true");
        try (Servers servers = Stand.start(topology)) {
            Server server = servers.nodes().get(servers.nodes().size() - 1);
            Probe probe = ((Node) server).launch.probe();
            int port = server.port();

            server.pause();
            assertThat(answers(probe)).as("a paused %s", server).isFalse();
            server.resume();
            ((Node) server).await();
            server.kill();
            assertThat(answers(probe)).as("a killed %s", server).isFalse();
            server.start();

            Eventually.holds("the restarted " + server + " answers", () -> answers(probe));
            assertThat(server.port()).isEqualTo(port);
        }
    }

    private static boolean answers(Probe probe) {
        try {
            return probe.answers();
        } catch (IOException e) {
            return false;
        }
    }
}
