package io.revtree.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.status.TargetStatus;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An option that was left out by mistake comes back. */
class NewReadsTest {

    private final StagedFleet tree = new StagedFleet();
    private final ServedFleet fleet = new ServedFleet(tree);

    @Test
    void onlyTheCallsWithoutTheReadAreRepeated() throws InterruptedException {
        fleet.run(3, push -> push, () -> {
            dropRead();
            tree.setVlans(0, 2, 5);
            fleet.apply(0, "s0");
            var running = fleet.fetch(0, "s1");

            fleet.register(push -> push);
            assertThat(tree.status("s0").state()).isEqualTo(TargetStatus.State.DUE);
            assertThat(fleet.report(1, running, 0)).isTrue();
            assertThat(fleet.apply(0, "s0").config()).isEqualTo(new StagedFleet.Config(5, 1500));
            assertThat(fleet.apply(1, "s1").config()).isEqualTo(new StagedFleet.Config(5, 1500));
            assertThat(fleet.poll(0, "s2")).isNull();
        });
    }

    @Test
    void theReadCarriesNoHaltedValue() throws InterruptedException {
        fleet.run(3, push -> push.waves("1,100%"), () -> {
            dropRead();
            tree.setVlan("s2", 5);
            fleet.apply(0, "s2");
            tree.reconcilers().pause(StagedFleet.PUSH, "admin");
            tree.setMtu(StagedFleet.REFUSED);
            fleet.register(push -> push);
            tree.reconcilers().resume(StagedFleet.PUSH);

            List<ServedFleet.FetchedCall> calls = Stream.of("s0", "s1", "s2")
                    .flatMap(name -> Stream.ofNullable(fleet.poll(0, name)))
                    .toList();
            assertThat(calls).hasSize(1);
            assertThat(fleet.report(0, calls.get(0), 65)).isTrue();
            assertThat(List.of("s0", "s1", "s2")).allMatch(name -> fleet.poll(0, name) == null);

            tree.setMtu(1500);
            Stream.of("s0", "s1", "s2", "s2")
                    .flatMap(name -> Stream.ofNullable(fleet.poll(0, name)))
                    .forEach(call -> fleet.report(0, call, 0));
            assertThat(tree.reconcilers().status(StagedFleet.PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void anotherFormStopsAtAFailingCanary() throws InterruptedException {
        fleet.run(3, push -> push.waves("1,100%"), () -> {
            fleet.register(push -> push.nativeForm(true));

            List<ServedFleet.FetchedCall> calls = Stream.of("s0", "s1", "s2")
                    .flatMap(name -> Stream.ofNullable(fleet.poll(0, name)))
                    .toList();
            assertThat(calls).hasSize(1);
            assertThat(fleet.report(0, calls.get(0), 65)).isTrue();
            assertThat(List.of("s0", "s1", "s2")).allMatch(name -> fleet.poll(0, name) == null);

            fleet.register(push -> push.nativeForm(false));
            assertThat(tree.reconcilers().retryAll(StagedFleet.PUSH)).isPositive();
            Stream.of("s0", "s1", "s2", "s0", "s1", "s2")
                    .flatMap(name -> Stream.ofNullable(fleet.poll(0, name)))
                    .forEach(call -> fleet.report(0, call, 0));
            assertThat(tree.reconcilers().status(StagedFleet.PUSH).hasArrived()).isTrue();
        });
    }

    private void dropRead() {
        StagedFleet.push(tree.root()).registerForAgents(List.of(), false);
    }
}
