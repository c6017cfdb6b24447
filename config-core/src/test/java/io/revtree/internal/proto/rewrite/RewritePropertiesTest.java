package io.revtree.internal.proto.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.WireFormat;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.proto.rewrite.MigrationProtos.Holder;
import io.revtree.internal.proto.rewrite.MigrationProtos.Packed;
import io.revtree.internal.proto.rewrite.MigrationProtos.Place;
import io.revtree.internal.proto.rewrite.MigrationProtos.Rewrite;
import io.revtree.internal.proto.rewrite.MigrationProtos.Step;
import io.revtree.internal.proto.rewrite.MigrationProtos.Type;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Random numbers through their spelling, and random rewrites of random bytes, as a damaged store has them. */
class RewritePropertiesTest {

    private static final List<FieldDescriptorProto.Type> TYPES = List.of(FieldDescriptorProto.Type.values());

    @Property(tries = 3_000)
    void everyDoubleComesBackFromItsText(@ForAll long bits) {
        Place place = Place.newBuilder()
                .setType(FieldDescriptorProto.Type.TYPE_DOUBLE_VALUE)
                .build();
        WireValue value =
                WireValue.of(WireFormat.WIRETYPE_FIXED64, Double.doubleToLongBits(Double.longBitsToDouble(bits)));

        assertThat(ValueSpelling.value(place, Objects.requireNonNull(ValueSpelling.text(place, value))))
                .isEqualTo(value);
    }

    @Property(tries = 5_000, shrinking = ShrinkingMode.OFF)
    void anyRewriteOfAnyBytesEndsOrReportsDamage(@ForAll long seed) {
        Random random = new Random(seed);
        Type.Builder type = Type.newBuilder()
                .addHolders(Holder.newBuilder().setNumber(1 + random.nextInt(3)).setType(random.nextInt(2)));
        for (int steps = random.nextInt(3); steps > 0; steps--) {
            type.addSteps(Step.newBuilder().setFrom(place(random)).setTo(place(random)));
        }
        byte[] stored = damaged(
                random,
                Rewrite.newBuilder()
                        .addTypes(type)
                        .addTypes(Type.newBuilder().setIsAny(true))
                        .addPacked(
                                Packed.newBuilder().setName("1").setNewName("2").setType(0))
                        .build()
                        .toByteArray());
        byte[] message = damaged(random, message(random, 3).toByteArray());

        Throwable fault =
                catchThrowable(() -> Rewriter.of(List.of(Steps.parse(stored))).convert(message, value -> {}));

        assertThat(fault)
                .matches(each -> each == null
                        || each instanceof CorruptObjectException
                        || each instanceof UnreadableTreeException);
    }

    private static Place place(Random random) {
        Place.Builder place = Place.newBuilder()
                .setType(TYPES.get(random.nextInt(TYPES.size())).getNumber())
                .setIsRepeated(random.nextBoolean())
                .setIsPacked(random.nextBoolean());
        random.ints(1 + random.nextInt(2), 1, 4).forEach(place::addNumbers);
        return place.build();
    }

    private static ByteString message(Random random, int depth) {
        SortedMap<Integer, List<WireValue>> fields = new TreeMap<>();
        random.ints(depth, 1, 4)
                .forEach(number -> fields.put(
                        number,
                        List.of(
                                switch (random.nextInt(4)) {
                                    case 0 -> WireValue.of(WireFormat.WIRETYPE_VARINT, random.nextLong());
                                    case 1 -> WireValue.of(WireFormat.WIRETYPE_FIXED64, random.nextLong());
                                    case 2 -> WireValue.of(ByteString.copyFromUtf8("1"));
                                    default -> WireValue.of(message(random, depth - 1));
                                })));
        return WireValue.messageOf(fields);
    }

    private static byte[] damaged(Random random, byte[] bytes) {
        if (bytes.length > 0 && random.nextInt(3) == 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        return bytes;
    }
}
