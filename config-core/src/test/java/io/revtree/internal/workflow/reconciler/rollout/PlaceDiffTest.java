package io.revtree.internal.workflow.reconciler.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.sample.Gateways.Listener;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The places and values of edits, which decide whether one target can be the canary of another. */
class PlaceDiffTest {

    private static final NodeType TYPE =
            TreeSchema.compile(Listener.getDefaultInstance(), Declarations.NONE).root();

    private static List<Change> changes(String from, String to) {
        return new PlaceDiff(TYPE, read(from), read(to)).changes();
    }

    private static Message read(String json) {
        return TYPE.codec().read("{" + json.replaceAll("[a-z]+", "\"$0\"") + "}", Listener.getDescriptor());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            labels: {a: x}           | labels: {a: y, b: z}       | labels
            values: {a: {b: 1}}      | values: {a: {b: 2}, c: []} | values.a.b values.c
            values: {a: [{b: 1}]}    | values: {a: [{b: 2}]}      | values.a.b
            tls: {protocols: [a, b]} | tls: {protocols: [b, a]}   | tls.protocols
            tls: {}                  | labels: {}                 | tls
            """)
    void aPlaceHasNamesButNoKeysOrPositions(String from, String to, String places) {
        assertThat(changes(from, to).stream().map(Change::place).distinct()).containsExactly(places.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tls: {protocols: [own]}      | tls: {protocols: [own, new]} | true
            tls: {protocols: [old, own]} | tls: {protocols: [own]}      | true
            labels: {}                   | labels: {new: own}           | true
            name: own                    | labels: {}                   | true
            labels: {a: x}               | labels: {a: own}             | false
            """)
    void hostsWithOwnValuesShareTheCommonPartOfAnEdit(String from, String to, boolean isShared) {
        Set<Long> others = Change.ids(changes(from.replace("own", "other"), to.replace("own", "other")));

        assertThat(changes(from, to).stream().anyMatch(change -> others.contains(change.id())))
                .isEqualTo(isShared);
    }

    @Test
    void aHugeEditHasBoundedChangesThatStillTellItFromAnother() {
        String members = IntStream.range(0, 5_000)
                .mapToObj(i -> "\"" + i + "\": " + i + ", ")
                .collect(Collectors.joining());

        assertThat(changes("", "values: {" + members + "last: 1}"))
                .hasSizeLessThan(600)
                .isNotEqualTo(changes("", "values: {" + members + "last: 2}"));
    }
}
