package io.revtree.internal.proto.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.BoolValue;
import com.google.protobuf.Duration;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import io.revtree.sample.Everything;
import io.revtree.sample.edition.Modern;
import io.revtree.sample.old.Old;
import io.revtree.sample.wellknown.Pump;
import io.revtree.sample.wellknown.WellKnown;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.jspecify.annotations.Nullable;

/** Any message as JSON and back, measured by protobuf's own JsonFormat as far as that goes. */
class JsonCodecPropertiesTest {

    record Subject(Message prototype, JsonCodec codec, TypeRegistry registry) {

        static Subject of(Message prototype) {
            TypeRegistry.Builder registry = TypeRegistry.newBuilder();
            packed(prototype).forEach(message -> registry.add(message.getDescriptorForType()));
            return new Subject(prototype, new JsonCodec(prototype.getDescriptorForType()), registry.build());
        }

        private static List<Message> packed(Message prototype) {
            return List.of(
                    prototype,
                    Struct.getDefaultInstance(),
                    Duration.getDefaultInstance(),
                    BoolValue.getDefaultInstance(),
                    Empty.getDefaultInstance());
        }

        Message random(long seed, boolean odd) {
            return new RandomJsonMessages(seed, odd, packed(prototype)).message(prototype);
        }

        JsonFormat.Printer protobuf() {
            return JsonFormat.printer().usingTypeRegistry(registry);
        }

        @Nullable
        Message readByProtobuf(JsonElement json) {
            try {
                DynamicMessage.Builder message = DynamicMessage.newBuilder(prototype.getDescriptorForType());
                JsonFormat.parser().usingTypeRegistry(registry).merge(json.toString(), message);
                return message.buildPartial();
            } catch (InvalidProtocolBufferException e) {
                return null;
            }
        }

        @Nullable
        Message read(JsonElement json) {
            try {
                return codec.read(json.toString(), prototype.getDescriptorForType());
            } catch (InvalidJsonException e) {
                return null;
            }
        }

        @Override
        public String toString() {
            return prototype.getDescriptorForType().getFullName();
        }
    }

    private static final Subject NAMES_CROSSED = Subject.of(Pump.getDefaultInstance());

    private static final List<Subject> SUBJECTS = List.of(
            Subject.of(Everything.getDefaultInstance()),
            Subject.of(Old.getDefaultInstance()),
            Subject.of(Modern.getDefaultInstance()),
            Subject.of(WellKnown.getDefaultInstance()));

    @Provide
    Arbitrary<Subject> subjects() {
        return Arbitraries.of(SUBJECTS);
    }

    /** Those too that protobuf does not read as it writes them. */
    @Provide
    Arbitrary<Subject> all() {
        return Arbitraries.oneOf(subjects(), Arbitraries.just(NAMES_CROSSED));
    }

    @Property
    void ordinaryMessagesAreWrittenAsProtobufWritesThem(@ForAll("subjects") Subject subject, @ForAll long seed)
            throws InvalidProtocolBufferException {
        Message message = subject.random(seed, false);
        JsonFormat.Printer protobuf = subject.protobuf().preservingProtoFieldNames();

        assertThat(plain(subject.codec().pretty(message))).isEqualTo(plain(protobuf.print(message)));
        assertThat(plain(subject.codec().line(message)))
                .isEqualTo(plain(protobuf.omittingInsignificantWhitespace().print(message)));
        assertThat(subject.codec().element(message)).isEqualTo(JsonParser.parseString(protobuf.print(message)));
    }

    /**
     * Without what protobuf writes and JSON does not need: escapes that let text stand in HTML, and the fraction of whole numbers in a
     * Struct.
     */
    private static String plain(String json) {
        return Pattern.compile("(\\\\\\\\)|\\\\u00(3c|3e|26|3d|27)")
                .matcher(json)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(2) == null
                                ? escape.group()
                                : Character.toString(Integer.parseInt(escape.group(2), 16))))
                .replaceAll("(\\d)\\.0(?=[,\\s}\\]])", "$1");
    }

    @Property
    void everyMessageReadsBackWithTheSameBytes(@ForAll("all") Subject subject, @ForAll long seed)
            throws InvalidProtocolBufferException {
        Message given = subject.random(seed, true);
        Message message = DynamicMessage.newBuilder(given.getDescriptorForType())
                .mergeFrom(given.toByteString())
                .buildPartial();

        for (String text : List.of(
                subject.codec().line(message),
                subject.codec().pretty(message),
                subject.codec().element(message).toString())) {
            assertThat(subject.codec().read(text, given.getDescriptorForType()).toByteString())
                    .as(text)
                    .isEqualTo(message.toByteString());
        }
        assertThat(subject.codec().read(subject.codec().line(given), given.getDescriptorForType()))
                .isEqualTo(message);
    }

    @Property
    void inputIsReadOrRefusedAsByProtobuf(@ForAll("subjects") Subject subject, @ForAll long seed)
            throws InvalidProtocolBufferException {
        Random random = new Random(seed);
        JsonFormat.Printer printer = subject.protobuf();
        if (random.nextBoolean()) {
            printer = printer.printingEnumsAsInts();
        }
        JsonElement json = respelled(JsonParser.parseString(printer.print(subject.random(seed, false))), random);

        Message read = subject.read(json);
        // Trees have messages without their required fields, which protobuf refuses.
        if (read == null || read.isInitialized()) {
            assertThat(read).as(json.toString()).isEqualTo(subject.readByProtobuf(json));
        }
    }

    /** The same with a few values written otherwise, or replaced by some that may not fit. */
    private static JsonElement respelled(JsonElement json, Random random) {
        if (json instanceof JsonObject object) {
            JsonObject other = new JsonObject();
            for (Map.Entry<String, JsonElement> member : object.entrySet()) {
                other.add(member.getKey(), respelled(member.getValue(), random));
            }
            return other;
        }
        if (json instanceof JsonArray array) {
            JsonArray other = new JsonArray();
            array.forEach(element -> other.add(respelled(element, random)));
            return other;
        }
        return switch (random.nextInt(20)) {
            case 0 -> new JsonPrimitive(json.isJsonNull() ? "null" : json.getAsString());
            case 1 -> JsonNull.INSTANCE;
            case 2 -> new JsonPrimitive(random.nextInt(9));
            case 3 -> new JsonPrimitive(random.nextInt(9) + ".0");
            case 4 -> new JsonPrimitive("_-" + random.nextInt(9));
            case 5 -> new JsonPrimitive(true);
            default -> json;
        };
    }
}
