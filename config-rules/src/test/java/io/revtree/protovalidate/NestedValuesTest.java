package io.revtree.protovalidate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.revtree.ConfigRoot;
import io.revtree.Violation;
import io.revtree.protovalidate.samples.ParcelProtos.Chain;
import io.revtree.protovalidate.samples.ParcelProtos.Parcel;
import io.revtree.protovalidate.samples.ParcelProtos.Ratio;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rules in the places that protovalidate alone passes over. */
class NestedValuesTest {

    private static final Chain HEAVY = Chain.newBuilder().setWeight(10).build();

    private final ConfigRoot tree = Samples.treeWithRules(Parcel.getDefaultInstance());

    @AfterEach
    void close() {
        tree.close();
    }

    private List<String> brokenBy(Parcel.Builder parcel) {
        return Samples.brokenBy(tree, parcel.build());
    }

    @Test
    void theContentOfAnAnyIsCheckedInFieldsListsMapsAndOtherAnys() {
        Parcel inner = Parcel.newBuilder().setContent(Any.pack(Any.pack(HEAVY))).build();

        assertThat(brokenBy(Parcel.newBuilder()
                        .setContent(Any.pack(inner))
                        .addList(Any.pack(Chain.getDefaultInstance()))
                        .addList(Any.pack(HEAVY))
                        .putMap(-1, Any.pack(HEAVY))
                        .setUnchecked(Any.pack(HEAVY))))
                .containsExactlyInAnyOrder(
                        "content.content.value.weight int32.lt",
                        "list[1].weight int32.lt",
                        "map[\"4294967295\"].weight int32.lt");
    }

    @Test
    void contentThatCannotBeDecodedIsRefusedIfItsTypeHasRules() {
        Any.Builder broken = Any.newBuilder().setValue(ByteString.copyFrom(new byte[] {10, 5}));

        assertThat(brokenBy(Parcel.newBuilder()
                        .addList(broken.setTypeUrl("example.org/values.parcel.Chain"))
                        .addList(broken.setTypeUrl("example.org/values.parcel.Label"))
                        .addList(broken.setTypeUrl("example.org/unknown.Type"))))
                .containsExactly("list[0] any.content");
    }

    @Test
    void anysInEachOtherAreRefusedBeyondALimit() {
        Any nested = Any.pack(Chain.getDefaultInstance());
        for (int i = 0; i < 400; i++) {
            nested = Any.pack(nested);
        }

        assertThat(brokenBy(Parcel.newBuilder().setContent(nested)))
                .singleElement()
                .asString()
                .endsWith(" depth");
    }

    @Test
    void aRecursiveTypeIsCheckedAtEveryDepth() {
        assertThat(brokenBy(Parcel.newBuilder()
                        .setChain(Chain.newBuilder().setNext(Chain.newBuilder().setNext(HEAVY)))))
                .containsExactly("chain.next.next.weight int32.lt");
    }

    @Test
    void anErrorInAnExpressionIsAViolationAndHidesNoOther() {
        Parcel parcel = Parcel.newBuilder()
                .setRatio(Ratio.newBuilder().setAbove(10).setUnrelated(7))
                .build();

        assertThat(Samples.refusalOf(() -> tree.replaceSubtree("/", parcel)))
                .map(Violation::toString)
                .containsExactlyInAnyOrder(
                        "/ ratio = {\"ratio.above\":10,\"ratio.below\":0}: error evaluating ratio.small: / by zero (cel.error)",
                        "/ ratio.above = 10: must be less than 10 (int32.lt)");
    }

    @Test
    void aTimeIsComparedWithTheClockOfTheWriter() {
        Timestamp.Builder time = Timestamp.newBuilder();

        assertThat(brokenBy(Parcel.newBuilder().setSent(time.setSeconds(1)))).isEmpty();
        assertThat(brokenBy(Parcel.newBuilder().setSent(time.setSeconds(200_000_000_000L))))
                .containsExactly("sent timestamp.lt_now");
    }
}
