package io.revtree.internal.workflow.reconciler.edit;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.evolution.LackedFields;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallFormat;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The record of the fields that a driver could not see, because its program has an older schema than the tree. Such a call counts, or a step
 * back to the older release would stop all delivery. It is {@linkplain OutdatedCalls repeated} when an instance that knows one of these
 * fields holds the lease.
 */
final class UnseenFields {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.ledger.UnseenFields");

    private UnseenFields() {}

    /** Returns the unseen fields of a call whose result is about to be recorded, and adds them to the {@link CallFormat}. */
    static Set<String> note(Assignment call, LedgerRecords records) {
        LackedFields unknown = call.unknownToDriver();
        if (unknown.isEmpty() || call.isRemoved()) {
            return Set.of();
        }
        NodeType root = call.state().schema().root();
        String type =
                ResolvedPath.of(root, ConfigPath.parse(call.path())).type().fullName();
        CallResult last = Objects.requireNonNullElse(records.result(call.path()), CallResult.NONE);
        TargetState row = records.state(call.path());

        // Earlier states count too: the driver cannot clear a value that a newer one has brought to the device.
        Set<String> unseen = new TreeSet<>(last.unseenFields());
        unseen.retainAll(unknown.all());
        for (ByteString state :
                List.of(call.content(), last.applied().content(), row.device().tried())) {
            unseen.addAll(unknown.in(type, state));
        }
        // The records have no earlier state of a node that was read, so its type has to tell.
        call.input()
                .reads()
                .forEach(read -> unseen.addAll(unknown.reachableFrom(read.read().fieldsIn(root))));

        // Warn of a field when it is first missed, and whenever its value changes.
        Set<String> news = new TreeSet<>(unseen);
        records.callFormat().unseenFields().forEach(news::remove);
        if (last.hasApplied() && !unseen.isEmpty()) {
            news.addAll(unknown.changedBetween(type, last.applied().content(), call.content()));
        }
        if (!news.isEmpty()) {
            LOG.warn(
                    "This program lacks {}, so the device of {} does not get these values. The call counts as applied, and is"
                            + " repeated when an instance with these fields takes over",
                    String.join(", ", news),
                    call.path());
        }
        records.callFormat().addUnseenFields(unseen);
        return Collections.unmodifiableSet(unseen);
    }
}
