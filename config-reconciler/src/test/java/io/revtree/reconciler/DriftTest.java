package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.campus.Switch;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.reconciler.Reconciler.OnDrift;
import io.revtree.status.TargetStatus.State;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Devices that lose their applied state. */
class DriftTest extends Campuses {

    private static final Duration OFTEN = Duration.ofMillis(5);

    private final Map<String, Integer> vlans = new ConcurrentHashMap<>();

    private ConfigRoot observed(OnDrift response) {
        ConfigRoot root = create(5);
        Reconciler.Builder<Switch> builder = push(root).concurrency(4);
        builder.observe(
                OFTEN,
                response,
                target -> vlans.getOrDefault(name(target), 0) == target.wanted().getVlan() ? null : "has another VLAN");
        start(builder, target -> vlans.put(name(target), target.wanted().getVlan()));
        arrived(root);
        return root;
    }

    @Test
    void driftIsReportedUntilItIsGone() {
        ConfigRoot root = observed(OnDrift.REPORT);

        vlans.put("s4", 7);

        assertThat(awaitState(root, "s4", State.DRIFTED).error()).isEqualTo("has another VLAN");
        assertThat(status(root).drifted()).isEqualTo(1);
        assertThat(status(root).due()).isZero();
        assertThat(status(root).hasArrived()).isFalse();
        vlans.put("s4", 1);
        assertThat(arrived(root)).isEmpty();
    }

    @Test
    void aDriftedTargetIsCalledAfterAChangeOrARetry() {
        ConfigRoot root = observed(OnDrift.REPORT);
        vlans.put("s1", 7);
        vlans.put("s2", 7);
        await(() -> status(root).drifted() == 2);

        setVlan(root, "s1", 2);
        root.reconcilers().retryAll("push");

        assertThat(arrived(root)).containsExactly("s1", "s2");
    }

    @Test
    void anotherFormOfTheInputDoesNotRepairADriftedTarget() {
        ConfigRoot root = create(2);
        Ledger ledger = registerProgram(root, false);
        ledger.edit(false, edit -> {
            edit.repeatOutdatedCalls();
            edit.calls().begin(List.of(path("s0"), path("s1")), HANG).forEach(edit.calls()::succeeded);
            edit.drift()
                    .observed(edit.drift().observations("", 1, path -> false).get(0), "has another VLAN", false);
        });

        registerProgram(root, true).edit(false, LedgerEdit::repeatOutdatedCalls);

        assertThat(status(root, "s0").state()).isEqualTo(State.DRIFTED);
        assertThat(status(root, "s1").state()).isEqualTo(State.DUE);
    }

    private static Ledger registerProgram(ConfigRoot root, boolean isNative) {
        InstanceOptions policy = InstanceOptions.STORED
                .withProgram(new DeclaredReads(List.of(), false), List.of())
                .withNativeForm(isNative);
        return register(root, policy);
    }

    @Test
    void driftIsRepaired() throws Exception {
        ConfigRoot root = observed(OnDrift.REPAIR);

        vlans.put("s3", 7);

        assertThat(nextCall()).isEqualTo("s3");
        assertThat(arrived(root)).isEmpty();
        assertThat(vlans).containsEntry("s3", 1);
    }

    @Test
    void anObservationThatFailsChangesNothing() {
        ConfigRoot root = create(1);
        AtomicInteger observations = new AtomicInteger();
        start(
                push(root).observe(OFTEN, OnDrift.REPAIR, target -> {
                    observations.incrementAndGet();
                    throw new IOException("no answer");
                }),
                target -> {});

        await(() -> observations.get() >= 3);

        assertThat(arrived(root)).containsExactly("s0");
    }
}
