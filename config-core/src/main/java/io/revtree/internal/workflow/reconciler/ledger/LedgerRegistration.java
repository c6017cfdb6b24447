package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.internal.workflow.reconciler.device.IdentityField;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.IgnoredFields;
import io.revtree.internal.workflow.reconciler.due.KindField;
import io.revtree.internal.workflow.reconciler.due.WaveField;
import io.revtree.internal.workflow.reconciler.edit.CopiedLedger;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.settings.CallWindow;
import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.internal.workflow.reconciler.settings.OptionList;
import io.revtree.internal.workflow.reconciler.settings.StoredSettings;
import io.revtree.internal.workflow.reconciler.settings.WavePolicy;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The creation of a reconciler's lease and records, and the storing of the options with which an instance starts. */
record LedgerRegistration(Ledger ledger) {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.reconciler.Reconciler.safeguards");

    /** Checks that the options of an instance fit each other and the targets, and warns of likely mistakes. */
    static void check(InstanceOptions options, TargetPattern pattern, CommitState head) {
        WavePolicy waves = options.waves();
        if (options.hasIdentity()) {
            IdentityField.check(options.identity(), pattern, head.nextSchema());
        }
        IgnoredFields.check(options.ignored(), pattern, head.nextSchema().root());
        var _ = new KindField(waves.canaryPer(), pattern, head);
        if (CallWindow.parse(waves.window()).looksEmpty()) {
            LOG.warn(
                    "The window '{}' ends when it begins, so it is OPEN for 24 hours. To allow no calls, use revtree pause",
                    waves.window());
        }
        if (new WaveField(waves.waveBy(), pattern, head).losesZero(pattern)) {
            LOG.warn(
                    "Targets whose {} is 0 go last, not first: protobuf cannot tell 0 from unset in that field. Count from 1, or make it optional",
                    waves.waveBy());
        }
    }

    /** Creates the lease and the records where they are missing, with the options that an instance has started with earlier. */
    void restore(InstanceOptions options) {
        createLease(ledger.read());
        if (!ledger.subject().hasAgents()) { // a server must not bring back a reconciler that an admin has forgotten
            ledger.commit(records -> {
                if (register(records)) {
                    records.changeSettings(options.mergeInto(records.settings(), ledger.name()));
                }
            });
        }
    }

    /**
     * Does the same for an instance that starts, or for an admin who describes agents, and stores the options. Returns the new settings.
     *
     * @param agents null for an instance with a driver
     */
    StoredSettings start(InstanceOptions options, @Nullable AgentSettings agents) {
        LedgerRecords before = ledger.read();
        boolean hadLease = !createLease(before);
        AtomicReference<@Nullable String> change = new AtomicReference<>();
        LedgerRecords after = ledger.commit(records -> {
            OptionList old = OptionList.of(records.settings(), records.declaredReads());
            boolean isNew = register(records);
            if (agents != null) {
                describeAgents(records, agents, isNew && hadLease);
            }
            List<String> ignoredBefore = records.settings().ignored();
            records.changeSettings(options.mergeInto(records.settings(), ledger.name()));
            if (!isNew && !records.settings().ignored().equals(ignoredBefore)) {
                records.position().setIncomplete(true); // any digest may differ now, so all targets are compared
            }
            if (!isNew) {
                // The reads of an instance are stored only when it works, and can be compared only if the last ones are
                // known.
                DeclaredReads known = records.declaredReads();
                DeclaredReads reads = records.hasAgents() || known == null ? known : options.reads();
                change.compareAndSet(
                        null, OptionList.of(records.settings(), reads).changeSince(old));
            }
        });
        if (change.get() != null) {
            LOG.warn("Reconciler {}: {}", ledger.name(), change.get());
        }
        if (options.reads() != null) {
            StartAdvice.log(ledger, before, options);
        }
        return after.settings();
    }

    /** Creates a missing lease, and returns whether it did. A copy of a tree has no leases, so records without one are those of a copy. */
    private boolean createLease(@Nullable LedgerRecords stored) {
        long number = stored == null ? 0 : stored.counter().lease();
        if (ledger.lease().read() != null) {
            return false;
        }
        if (stored != null) {
            ledger.commit(records -> {
                // The number tells whether another process has done this meanwhile.
                if (records.settings().isRegistered() && records.counter().lease() == number) {
                    CopiedLedger.mark(records, ledger.repository().now());
                    records.counter().raiseLease(number + 1);
                }
            });
        }
        ledger.lease().create(number + 1);
        return true;
    }

    /** Gives empty records their pattern and branch, and returns true; of other records, it checks these. */
    private boolean register(LedgerRecords records) {
        if (records.settings().isRegistered()) {
            ledger.subject().checkIsOf(ledger.name(), records);
            return false;
        }
        records.changeSettings(records.settings().withTargets(ledger.subject().pattern(), ledger.branch()));
        records.counter().noteCollection(ledger.repository().now());
        return true;
    }

    private void describeAgents(LedgerRecords records, AgentSettings agents, boolean replacesForgotten) {
        StoredSettings.ForAgents old = records.settings().agents();
        long since = ledger.subject().agentsSince();
        boolean hasPredecessor = old == null ? replacesForgotten : old.hasPredecessor();
        records.changeSettings(
                records.settings().withAgents(new StoredSettings.ForAgents(agents, since, hasPredecessor)));
        // A server can begin calls before any holder of the lease has raised their numbers above those of a
        // predecessor.
        records.counter().skipTo(since);
    }
}
