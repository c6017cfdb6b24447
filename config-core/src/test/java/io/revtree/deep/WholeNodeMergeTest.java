package io.revtree.deep;

import static io.revtree.deep.Merging.headers;
import static io.revtree.deep.Merging.spares;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.MergeChoice;
import io.revtree.MergePolicy;
import io.revtree.Schema;
import io.revtree.sample.Gateways.Gateway;
import io.revtree.sample.Gateways.Tls;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Deep merges that judge a node as a whole: one that is added, removed or atomic, or is an element of a container without keys. */
class WholeNodeMergeTest {

    private static final Gateway EMPTY = Gateway.getDefaultInstance();
    private static final Gateway BASE = headers("a=1", "b=1");
    private static final Gateway REENCODED = headers("b=1", "a=1");
    private static final Gateway EDITED = headers("a=2", "b=1");
    private static final String LISTENER = "";

    /** The Any is in the listener itself, or one or two nodes below it. */
    static Stream<Schema> schemas() {
        return Stream.of(
                Merging.DEEP,
                Merging.deep().child("sample.gateway.Listener.chains").build(),
                Merging.deep()
                        .child("sample.gateway.Listener.chains")
                        .child("sample.gateway.Chain.filters", "name")
                        .child("sample.gateway.Listener.tls")
                        .build());
    }

    private static Gateway withTls(Gateway gateway, String serverName) {
        Gateway.Builder next = gateway.toBuilder();
        next.getListenersBuilder(0).setTls(Tls.newBuilder().setServerName(serverName));
        return next.build();
    }

    @ParameterizedTest
    @MethodSource("schemas")
    void aNodeThatBothSidesAddInDifferentEncodingsIsAddedOnce(Schema schema) {
        Gateway one = withTls(BASE, "x");
        Gateway other = withTls(REENCODED, "x");
        try (Merging merging = new Merging(schema)) {
            merging.merges(EMPTY, one, other, one);
            assertThat(merging.of(EMPTY, one, other)).isEqualTo(merging.of(EMPTY, other, one));
        }
    }

    @ParameterizedTest
    @MethodSource("schemas")
    void additionsConflictIfAnyValueAtOrBelowTheNodeDiffers(Schema schema) {
        try (Merging merging = new Merging(schema)) {
            merging.conflicts(EMPTY, BASE, EDITED, LISTENER);
            merging.conflicts(EMPTY, withTls(BASE, "x"), withTls(REENCODED, "y"), LISTENER);
            merging.conflicts(EMPTY, BASE, withTls(REENCODED, "y"), LISTENER);
        }
    }

    @ParameterizedTest
    @MethodSource("schemas")
    void aRemovalWinsOverAnotherEncodingButConflictsWithAnEdit(Schema schema) {
        try (Merging merging = new Merging(schema)) {
            merging.merges(BASE, REENCODED, EMPTY, EMPTY);
            merging.conflicts(BASE, EDITED, EMPTY, LISTENER);
        }
    }

    private static Merging atomicListeners() {
        return new Merging(Merging.deep()
                .merge("sample.gateway.Listener", MergePolicy.ATOMIC)
                .build());
    }

    @Test
    void anotherEncodingIsNoEditOfAnAtomicNode() {
        Gateway editedAlike = headers("b=1", "a=2");
        try (Merging merging = atomicListeners()) {
            merging.merges(BASE, REENCODED, EDITED, EDITED);
            merging.merges(BASE, EDITED, editedAlike, EDITED);
            assertThat(merging.of(BASE, EDITED, editedAlike)).isEqualTo(merging.of(BASE, editedAlike, EDITED));
        }
    }

    @Test
    void aChoiceTakesAnAtomicNodeWhole() {
        Gateway theirs = withTls(BASE, "x");
        try (Merging merging = atomicListeners()) {
            merging.conflicts(BASE, EDITED, theirs, LISTENER);
            assertThat(merging.of(BASE, EDITED, theirs, conflict -> MergeChoice.OURS)
                            .tree())
                    .isEqualTo(EDITED);
            assertThat(merging.of(BASE, EDITED, theirs, conflict -> MergeChoice.THEIRS)
                            .tree())
                    .isEqualTo(theirs);
        }
    }

    @Test
    void aMergeKeyTellsAReplacedChildFromAnEditedOne() {
        String values = ", 'port': 1, 'labels': {'site': 'faro', 'rack': '7'}";
        Gateway base = spares("'name': 'a'" + values);
        Gateway renamed = spares("'name': 'b'" + values);
        String tls = ", 'tls': {'server_name': 'x'}";
        Gateway edited = spares("'name': 'a'" + values + tls);
        try (Merging unkeyed = new Merging(Merging.DEEP);
                Merging keyed = new Merging(Merging.KEYED)) {
            unkeyed.merges(base, renamed, edited, spares("'name': 'b'" + values + tls));
            keyed.conflicts(base, renamed, edited, "/ spares[0]");
        }
    }

    @Test
    void aChildWithoutAKeyIsRecognizedByTheNodesBelowIt() {
        String a = "'probes': [{'name': 'a1'}, {'name': 'a2'}, {'name': 'a3'}]";
        String b = "'probes': [{'name': 'b1'}, {'name': 'b2'}, {'name': 'b3'}]";
        try (Merging merging = new Merging(Merging.DEEP)) {
            merging.merges(
                    spares(a, b),
                    spares(b + ", 'port': 1"),
                    spares(a, b + ", 'name': 'x'"),
                    spares(b + ", 'port': 1, 'name': 'x'"));
        }
    }

    @Test
    void aChildWithoutAKeyIsRecognizedByItsSingleChild() {
        String a = "'tls': {'server_name': 'a', 'protocols': ['a1', 'a2']}";
        String b = "'tls': {'server_name': 'b', 'protocols': ['b1', 'b2']}";
        try (Merging merging =
                new Merging(Merging.deep().child("sample.gateway.Listener.tls").build())) {
            merging.merges(
                    spares(a, b),
                    spares(b + ", 'port': 1"),
                    spares(a, b + ", 'name': 'x'"),
                    spares(b + ", 'port': 1, 'name': 'x'"));
        }
    }
}
