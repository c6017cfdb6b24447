package io.revtree.internal.proto.wire;

import static io.revtree.internal.proto.wire.RandomMessages.type;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.MergeChoice;
import io.revtree.Rounds;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.sample.Everything;
import io.revtree.sample.old.Old;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Merged messages have the same canonical form as messages written at once. */
class FieldMergeTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private static final NodeType EVERYTHING = type(Everything.getDefaultInstance());

    @Test
    void mapEntriesThatBothSidesAddedAreSortedByKey() {
        Everything base = Everything.newBuilder().putLabels("m", "0").build();
        Everything ours = base.toBuilder().putLabels("b", "1").build();
        Everything theirs =
                base.toBuilder().putLabels("aa", "2").putLabels("", "3").build();
        Everything both =
                ours.toBuilder().putLabels("aa", "2").putLabels("", "3").build();
        FieldMerge.Merged merged = merge(base, ours, theirs);
        assertThat(merged.conflicts()).isEmpty();
        assertThat(merged.own()).isEqualTo(own(both));
        assertThat(merge(base, theirs, ours).own()).isEqualTo(own(both));
    }

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + Rounds.of(4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void mergedMessagesAreCanonicalAndTheSameInBothDirections(long seed) {
        for (Message prototype : new Message[] {Everything.getDefaultInstance(), Old.getDefaultInstance()}) {
            NodeType type = type(prototype);
            Random random = new Random(seed);
            int merged = 0;
            for (int round = 0; round < 400; round++) {
                Message base = new RandomMessages(random.nextLong()).message(prototype);
                byte[] b = Canonical.encode(type.shape(), base.toByteArray());
                byte[] x = Canonical.encode(type.shape(), changed(base, random).toByteArray());
                byte[] y = Canonical.encode(type.shape(), changed(base, random).toByteArray());
                FieldMerge.Merged one = FieldMerge.of(type.shape(), null, List.of(b), x, y, field -> MergeChoice.LEAVE);
                FieldMerge.Merged other =
                        FieldMerge.of(type.shape(), null, List.of(b), y, x, field -> MergeChoice.LEAVE);
                String what = "seed %d, round %d of %s".formatted(seed, round, type);
                assertThat(Canonical.encode(type.shape(), one.own())).as(what).isEqualTo(one.own());
                assertThat(one.conflicts()).as(what).containsExactlyInAnyOrderElementsOf(other.conflicts());
                if (one.conflicts().isEmpty()) {
                    assertThat(one.own()).as(what).isEqualTo(other.own());
                    merged++;
                }
            }
            assertThat(merged).as("seed %d", seed).isGreaterThan(50);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("ci")
    void withSeveralBasesTheResultIsWhatTheMergesWithEachBaseAgreeOn(long seed) {
        for (Message prototype : new Message[] {Everything.getDefaultInstance(), Old.getDefaultInstance()}) {
            NodeType type = type(prototype);
            Random random = new Random(seed);
            int agreed = 0;
            int different = 0;
            for (int round = 0; round < 400; round++) {
                Message base = new RandomMessages(random.nextLong()).message(prototype);
                Message one = changed(base, random);
                byte[] b = Canonical.encode(type.shape(), one.toByteArray());
                byte[] c = Canonical.encode(type.shape(), changed(one, random).toByteArray());
                byte[] x = Canonical.encode(type.shape(), changed(one, random).toByteArray());
                byte[] y = random.nextBoolean()
                        ? c
                        : Canonical.encode(type.shape(), changed(base, random).toByteArray());
                FieldMerge.Merged first =
                        FieldMerge.of(type.shape(), null, List.of(b), x, y, field -> MergeChoice.LEAVE);
                FieldMerge.Merged second =
                        FieldMerge.of(type.shape(), null, List.of(c), x, y, field -> MergeChoice.LEAVE);
                FieldMerge.Merged both =
                        FieldMerge.of(type.shape(), null, List.of(b, c), x, y, field -> MergeChoice.LEAVE);
                FieldMerge.Merged turned =
                        FieldMerge.of(type.shape(), null, List.of(c, b), y, x, field -> MergeChoice.LEAVE);
                String what = "seed %d, round %d of %s".formatted(seed, round, type);
                boolean agree = first.conflicts().isEmpty()
                        && second.conflicts().isEmpty()
                        && Arrays.equals(first.own(), second.own());
                assertThat(both.conflicts().isEmpty()).as(what).isEqualTo(agree);
                assertThat(turned.conflicts()).as(what).containsExactlyInAnyOrderElementsOf(both.conflicts());
                assertThat(Canonical.encode(type.shape(), both.own())).as(what).isEqualTo(both.own());
                if (agree) {
                    assertThat(both.own()).as(what).isEqualTo(first.own());
                    assertThat(turned.own()).as(what).isEqualTo(first.own());
                    agreed++;
                } else {
                    different++;
                }
                for (String field : first.conflicts()) {
                    assertThat(both.conflicts()).as(what).anyMatch(field::startsWith);
                }
            }
            assertThat(agreed).as("seed %d", seed).isGreaterThan(50);
            assertThat(different).as("seed %d", seed).isGreaterThan(50);
        }
    }

    /** Returns the message with a few fields of another random one. */
    private static Message changed(Message base, Random random) {
        Message other = new RandomMessages(random.nextLong()).message(base.getDefaultInstanceForType());
        Message.Builder builder = base.toBuilder();
        for (FieldDescriptor field : base.getDescriptorForType().getFields()) {
            if (random.nextInt(8) == 0) {
                if (field.isRepeated() ? other.getRepeatedFieldCount(field) > 0 : other.hasField(field)) {
                    if (field.isMapField() && random.nextBoolean()) {
                        for (int i = 0; i < other.getRepeatedFieldCount(field); i++) {
                            builder.addRepeatedField(field, other.getRepeatedField(field, i));
                        }
                    } else {
                        builder.setField(field, other.getField(field));
                    }
                } else {
                    builder.clearField(field);
                }
            }
        }
        return builder.buildPartial();
    }

    private static FieldMerge.Merged merge(Everything base, Everything ours, Everything theirs) {
        return FieldMerge.of(
                EVERYTHING.shape(), null, List.of(own(base)), own(ours), own(theirs), field -> MergeChoice.LEAVE);
    }

    private static byte[] own(Message message) {
        return Canonical.encode(EVERYTHING.shape(), message.toByteArray());
    }
}
