package io.revtree.service.advice;

import io.revtree.service.request.Advice;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The list of all advisors. Each one first asks whether the {@link Intent} and the schema concern it, so an ordinary edit does not even read
 * its own change.
 */
public final class Advisors {
    private static final Logger LOG = LoggerFactory.getLogger(Advisors.class);

    /** The greatest amount of advice from one advisor. A large change must not bury the other advice. */
    private static final int ADVICE_MAX = 10;

    private static final List<Function<AdvisedWrite, Stream<Advice>>> ALL = List.of(
            ofSchema(SchemaRisks::weakenings),
            ofSchema(SchemaRisks::brokenPairs),
            ofSchema(SchemaRisks::plainHistory),
            ofSchema(SchemaRisks::migrationSteps),
            ofSchema(SchemaRisks::lockOuts),
            ofSchema(SchemaRisks::renamedPatterns),
            ofSchema(SchemaRisks::idleDeclarations),
            ofSchema(OutdatedCopies::branches),
            ofSchema(OutdatedCopies::files),
            Reversals::advice,
            LostValues::removedNodes,
            LostValues::emptiedNodes,
            LostValues::removedSecrets,
            UnmarkedSecrets::advice,
            MisreadEdits::nullTexts,
            MisreadEdits::conditionsOnInherited,
            EmptyOverrides::advice,
            HiddenValues::advice,
            HiddenValues::copies,
            FolderDrift::advice,
            PendingDecisions::reviews,
            PendingDecisions::mergedCommits,
            PendingDecisions::reliance,
            DeliveryRisks::renames,
            DeliveryRisks::halts,
            DeliveryRisks::failingTargets,
            DeliveryRisks::idleReconciler);

    private Advisors() {}

    private static Function<AdvisedWrite, Stream<Advice>> ofSchema(Function<AdvisedWrite, Stream<Advice>> advisor) {
        return write -> write.mayChangeSchema() ? advisor.apply(write) : Stream.empty();
    }

    /** Returns the advice about a write, beginning with that about its input. */
    public static List<Advice> of(AdvisedWrite write) {
        // A review can find advice anew that its proposal has stored.
        Set<Advice> all = new LinkedHashSet<>(write.options().input().advice());
        for (Function<AdvisedWrite, Stream<Advice>> advisor : ALL) {
            try {
                // Most streams are empty, and an iterator builds no pipeline for them.
                Iterator<Advice> found = advisor.apply(write).iterator();
                for (int i = 0; i < ADVICE_MAX && found.hasNext(); i++) {
                    all.add(found.next());
                }
            } catch (RuntimeException e) {
                // A commit that has landed must not appear to fail. A caller with fail_on must not pass unchecked.
                if (write.options().isDryRun() && !write.options().failOn().isEmpty()) {
                    throw e;
                }
                LOG.debug("An advisor has failed", e);
            }
        }
        return List.copyOf(all);
    }
}
