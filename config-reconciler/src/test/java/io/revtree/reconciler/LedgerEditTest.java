package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rare orders of the steps on a ledger, which no running reconciler makes here. */
class LedgerEditTest extends Campuses {

    private static final List<String> PATHS = List.of(path("s0"), path("s1"), path("s2"));

    private final ConfigRoot root = create(PATHS.size());

    private static List<Assignment> begin(Ledger ledger, List<String> paths) {
        List<Assignment> calls = new ArrayList<>();
        ledger.edit(false, edit -> {
            edit.advanceRollouts();
            calls.addAll(edit.calls().begin(paths, HANG));
        });
        return calls;
    }

    private static void applyWave(Ledger ledger) {
        List<Assignment> calls = begin(ledger, PATHS);
        ledger.edit(false, edit -> calls.forEach(edit.calls()::succeeded));
    }

    private void setVlans(int vlan) {
        root.transactVoid(edits -> PATHS.forEach(path -> edits.setField(path, "vlan", vlan)));
    }

    @Test
    void thePermitsOfLostCallsDoNotCarryANewChangePastItsCanary() {
        Ledger ledger = register(root, InstanceOptions.STORED.withWaves("1,100%"));
        applyWave(ledger);
        applyWave(ledger);
        setVlans(2);
        applyWave(ledger);
        assertThat(begin(ledger, PATHS)).as("the calls that get lost").hasSize(2);

        setVlans(3);

        assertThat(begin(ledger, PATHS)).hasSize(1);
    }

    @Test
    void aTargetThatIsGivenUpIsNewWhenItsNodeComesBack() {
        Ledger ledger = register(root, InstanceOptions.STORED);
        applyWave(ledger);
        root.remove(path("s0"));
        List<Assignment> removals = begin(ledger, PATHS);
        ledger.edit(false, edit -> edit.calls().failed(removals.get(0), "is gone", HANG, true));

        assertThat(root.reconcilers().giveUp("push", path("s0"))).isOne();
        root.revert("main");

        assertThat(status(root, "s0").appliedCommit()).isNull();
    }

    @Test
    void fiftyThousandCallsBeginOneCollectionBeforeTheHourIsOver() {
        List<Boolean> begins = new ArrayList<>();
        register(root, InstanceOptions.STORED).edit(false, edit -> {
            for (int call = 1; call <= 50_001; call++) {
                assertThat(edit.calls().begin(List.of(path("s0")), HANG)).hasSize(1);
                begins.add(edit.beginsCollection());
            }
        });

        assertThat(begins.indexOf(true)).isEqualTo(49_999).isEqualTo(begins.lastIndexOf(true));
    }
}
