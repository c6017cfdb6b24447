package io.revtree.internal.workflow.reconciler.ledger;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.evolution.LackedFields;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Result;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The record of the fields that a driver could not see, because its program has an older schema than the tree. Such a call counts, or a
 * step back to the older release would stop all delivery. It is repeated when an instance that knows one of these fields holds the lease.
 */
final class UnseenFields {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.ledger.UnseenFields");

    private UnseenFields() {}

    /** Adds the unseen fields of a call to its result, which is about to replace the target's last one. */
    static void note(Assignment call, Result.Builder result, LedgerRecords records) {
        LackedFields unknown = call.unknownToDriver();
        if (unknown.isEmpty() || call.isRemoved()) {
            return;
        }
        NodeType root = call.state().schema().root();
        String type =
                ResolvedPath.of(root, ConfigPath.parse(call.path())).type().fullName();
        Result last = Objects.requireNonNullElse(records.result(call.path()), Result.getDefaultInstance());
        TargetState row = records.state(call.path());

        // Earlier states count too: the driver cannot clear a value that a newer one has brought to the device.
        Set<String> unseen = new TreeSet<>(last.getUnseenList());
        unseen.retainAll(unknown.all());
        for (ByteString state : List.of(
                call.content(), last.getApplied().getState(), row.device().tried())) {
            unseen.addAll(unknown.in(type, state));
        }
        // The records have no earlier state of a node that was read, so its type has to tell.
        result.getReadsList()
                .forEach(read -> unseen.addAll(unknown.reachableFrom(new Read(read.getRead()).fieldsIn(root))));
        result.addAllUnseen(unseen);

        Set<String> news = new TreeSet<>(unseen);
        records.header().getUnseenList().forEach(news::remove);
        if (last.hasApplied() && !unseen.isEmpty()) {
            news.addAll(unknown.changedBetween(type, last.getApplied().getState(), call.content()));
        }
        if (!news.isEmpty()) {
            LOG.warn(
                    "This program lacks {}, so the device of {} does not get these values. The call counts as applied, and is"
                            + " repeated when an instance with these fields takes over",
                    String.join(", ", news),
                    call.path());
        }
        unseen.addAll(records.header().getUnseenList());
        records.header().clearUnseen().addAllUnseen(unseen);
    }

    /** Makes the targets due whose last call missed a field that this program knows. */
    static void repeatCalls(LedgerEdit edit) {
        LedgerRecords records = edit.records();
        Header.Builder header = records.header();
        Set<String> unknown = edit.head().unknownToProgram().all();
        if (unknown.containsAll(header.getUnseenList())) {
            return;
        }
        // A canary that never got a value says nothing about it.
        edit.carriers().ifPresent(carriers -> carriers.planner().restart());
        records.results()
                .filter(last -> !unknown.containsAll(last.getUnseenList()))
                .forEach(last -> {
                    String path = LedgerRecords.path(last);
                    records.put(edit.state(path)
                            .after(new TargetEvent.StateUnknown(last.getSince()))
                            .after(new TargetEvent.Retried()));
                    edit.carriers().ifPresent(carriers -> carriers.forgetPassed(path));
                });
        List<String> left =
                header.getUnseenList().stream().filter(unknown::contains).toList();
        header.clearUnseen().addAllUnseen(left);
    }
}
