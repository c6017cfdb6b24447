package io.revtree.cli.load;

import io.revtree.Schema;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.NodeLookup;
import io.revtree.service.Outcome;
import io.revtree.service.TreeHead;
import io.revtree.service.UpgradedState;
import io.revtree.service.request.AdviceException;
import io.revtree.service.request.Edit;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.text.Json;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The tree as an import reads and writes it: with its stored schema, or with an extension that the commit stores too.
 *
 * @param writer commits or previews the edits, of which there may be none
 */
record ImportTarget(NodeLookup state, JsonCodec codec, Function<List<Edit>, Outcome> writer) {

    /**
     * @param base the commit that is edited; the write is merged with the commits since
     * @param afterReading returns the options of the write, once the input is read
     */
    static ImportTarget of(TreeHead head, String base, JsonCodec codec, Supplier<WriteOptions> afterReading) {
        return new ImportTarget(head, codec, edits -> {
            WriteOptions options = afterReading.get();
            if (edits.isEmpty() && options.expect() == null && !options.isDryRun()) {
                AdviceException.throwIfAny(options.input().advice(), options.failOn());
                return Outcome.UNCHANGED.advising(options.input().advice());
            }
            // Servers refuse an empty list of edits. Merging the branch's own commit is an empty change too.
            return head.write(
                    edits.isEmpty() ? new Write.Merge(base) : new Write.Edits(edits, List.of(), base), options);
        });
    }

    static ImportTarget extending(TreeHead head, Schema newer, Supplier<WriteOptions> afterReading) {
        UpgradedState state = UpgradedState.of(head, newer);
        String base = head.commit().id().toString();
        return new ImportTarget(
                state,
                UpgradedState.codecOf(state.schema()),
                edits -> head.changeSchema(
                                new SchemaWrite(newer, null, new Write.Edits(edits, List.of(), base)),
                                afterReading.get(),
                                nodes -> {})
                        .outcome());
    }

    Json json() {
        return new Json(codec);
    }

    Outcome write(List<Edit> edits) {
        return writer.apply(edits);
    }
}
