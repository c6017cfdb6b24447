package io.revtree.internal.proto.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.SourceCodeInfo;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.sample.Gateways;
import io.revtree.sample.Gateways.Host;
import io.revtree.sample.Gateways.Match;
import io.revtree.sample.Gateways.Redirect;
import io.revtree.sample.Gateways.Route;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LazyMessageTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    @Test
    void damagedAndRepeatedBytesGiveWhatProtobufsParserGives() {
        List<Message> samples = List.of(host(), largeRoute(), packedNumbers());
        int lazy = 0;
        for (int seed = FIRST_SEED; seed < FIRST_SEED + 450; seed++) {
            Random random = new Random(seed);
            Message sample = samples.get(seed % samples.size());
            byte[] bytes = sample.toByteString().concat(sample.toByteString()).toByteArray();
            random.ints(random.nextInt(3), 0, bytes.length).forEach(at -> bytes[at] = (byte) random.nextInt(256));
            Descriptor type = sample.getDescriptorForType();

            Message parsed = lazily(type, ByteString.copyFrom(bytes));

            assertThat(parsed).as("seed %d", seed).isEqualTo(eagerly(type, bytes));
            lazy += parsed instanceof LazyMessage ? 1 : 0;
        }
        assertThat(lazy).isBetween(150, 430);
    }

    @Test
    void aLaterMemberOfAOneofReplacesALazyOne() throws InvalidProtocolBufferException {
        ByteString cluster = Route.newBuilder().setCluster("c").build().toByteString();
        ByteString bytes = largeRoute().toByteString().concat(cluster);

        assertThat(LazyMessage.parse(Route.getDescriptor(), bytes)).isEqualTo(Route.parseFrom(bytes));
    }

    private static Host host() {
        Host.Builder host = Host.newBuilder().setName("all");
        IntStream.range(0, 120)
                .forEach(i -> host.addRoutesBuilder()
                        .setName("route-" + i)
                        .getMatchBuilder()
                        .setPrefix("/ü" + i));
        return host.build();
    }

    private static Route largeRoute() {
        Match.Builder match = Match.newBuilder();
        IntStream.range(0, 700).forEach(i -> match.addMethods("M" + i));
        return Route.newBuilder()
                .setMatch(match)
                .setRedirect(Redirect.newBuilder().setCode(301))
                .build();
    }

    private static FileDescriptorProto packedNumbers() {
        SourceCodeInfo.Builder info = SourceCodeInfo.newBuilder();
        IntStream.range(0, 200)
                .forEach(i -> info.addLocationBuilder().addPath(i).addPath(i * 1000));
        return Gateways.getDescriptor().toProto().toBuilder()
                .setSourceCodeInfo(info)
                .build();
    }

    private static @Nullable Message lazily(Descriptor type, ByteString bytes) {
        try {
            return LazyMessage.parse(type, bytes);
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    private static @Nullable Message eagerly(Descriptor type, byte[] bytes) {
        try {
            return DynamicMessage.newBuilder(type).mergeFrom(bytes).buildPartial();
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }
}
