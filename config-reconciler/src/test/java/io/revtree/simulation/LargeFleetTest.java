package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.PUSH;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.simulation.ServedFleet.FetchedCall;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two hundred agents on two servers, of which a tenth is off for good. Two teams commit all the time, and revert their bad commits. */
@Tag("ci")
class LargeFleetTest {

    private static final int HOSTS = 200;
    private static final int FIRST_BAD = 9000;

    private final long seed = Long.getLong("revtree.seed", 1);
    private final Random random = new Random(seed);
    private final StagedFleet tree = new StagedFleet(random, Duration.ofSeconds(2));
    private final ServedFleet fleet = new ServedFleet(tree);

    /** The field of each team, with its last good value. One team has the VLANs of the first half, the other the shared MTU. */
    private final int[] good = {1, 1500};

    @Test
    void noBadValueLeavesItsCanaryAndEveryGoodOneArrivesWithoutAnAdmin() throws InterruptedException {
        fleet.run(
                HOSTS,
                push -> push.waves("1,10%,100%")
                        .soak(Duration.ofSeconds(5))
                        .waveTimeout(Duration.ofSeconds(30))
                        .concurrency(50)
                        .excuseAbsent(true),
                () -> {
                    SimulatedProcess hosts = new SimulatedProcess("host", tree.scheduler, 0);
                    List<Integer> present = IntStream.range(0, HOSTS)
                            .filter(i -> i % 10 != 0)
                            .boxed()
                            .toList();
                    present.forEach(i ->
                            hosts.thread("s" + i, () -> serve("s" + i, hosts)).start());
                    fleet.rest(100);
                    for (int commit = 1; commit <= 30; commit++) {
                        int team = commit % 3 % 2;
                        if (commit % 10 == 5) {
                            tryBadValue(team, FIRST_BAD + commit);
                        } else {
                            set(team, ++good[team]);
                        }
                        fleet.rest(random.nextInt(20));
                    }
                    fleet.rest(90);

                    assertThat(tree.devices)
                            .as("seed %d", seed)
                            .isEqualTo(present.stream()
                                    .collect(Collectors.toMap(
                                            i -> "s" + i,
                                            i -> new StagedFleet.Config(i < HOSTS / 2 ? good[0] : 1, good[1]))));
                    assertThat(tree.arrival("main").isComplete()).isTrue();
                    assertThat(tree.reconcilers().status(PUSH).absent()).isEqualTo(HOSTS / 10);
                    assertThat(tree.rollouts().open()).isEmpty();
                    hosts.die();
                });
    }

    private String set(int team, int value) {
        return team == 0 ? tree.setVlans(0, HOSTS / 2, value) : tree.setMtu(value);
    }

    /** The other team goes on meanwhile. */
    private void tryBadValue(int team, int value) {
        String commit = set(team, value);
        for (int i = 0; i < 2; i++) {
            set(1 - team, ++good[1 - team]);
            fleet.rest(25);
        }
        assertThat(tree.reached(value))
                .as("the hosts with %d, seed %d", value, seed)
                .hasSize(1);
        tree.root().revert(commit);
    }

    /** An agent refuses some bad values. The others cut its host off for a minute, after its report. */
    private void serve(String name, SimulatedProcess host) {
        while (!host.isDead()) {
            FetchedCall call = fleet.await(random.nextInt(2), name, 25, 0, false);
            if (call != null) {
                StagedFleet.Config config = Objects.requireNonNull(call.config());
                int worst = Math.max(config.vlan(), config.mtu());
                tree.devices.put(name, config);
                tree.reached(worst).add(name);
                fleet.report(random.nextInt(2), call, worst > FIRST_BAD + 10 ? 65 : 0);
                if (worst > FIRST_BAD && worst <= FIRST_BAD + 10) {
                    fleet.rest(60);
                }
            }
        }
    }
}
