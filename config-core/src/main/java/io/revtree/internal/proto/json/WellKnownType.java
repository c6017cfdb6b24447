package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.FieldMask;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.Value;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.FieldMaskUtil;
import com.google.protobuf.util.Timestamps;
import java.text.ParseException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A well-known protobuf type whose JSON form is not an object of its fields: a time is a string, a Struct is arbitrary
 * JSON. Wrappers and Any are excluded, because they depend on other types.
 *
 * @param toJson returns the JSON form that parses back to an equal message; null for a message that has none
 */
record WellKnownType<M extends Message>(
        Parser<M> parser, Function<M, @Nullable JsonElement> toJson, Function<JsonElement, M> fromJson) {

    /** The format that {@code Timestamps} parses, but strict: that class reads February 30 as March 2. */
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd'T'HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendOffset("+HH:MM", "Z")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private static final Map<String, WellKnownType<?>> ALL = Map.of(
            "google.protobuf.Timestamp",
            new WellKnownType<>(Timestamp.parser(), WellKnownType::json, WellKnownType::timestamp),
            "google.protobuf.Duration",
            new WellKnownType<>(Duration.parser(), WellKnownType::json, WellKnownType::duration),
            "google.protobuf.FieldMask",
            new WellKnownType<>(FieldMask.parser(), WellKnownType::json, WellKnownType::fieldMask),
            "google.protobuf.Struct",
            new WellKnownType<>(Struct.parser(), FreeForm::json, FreeForm::struct),
            "google.protobuf.Value",
            new WellKnownType<>(Value.parser(), FreeForm::json, FreeForm::value),
            "google.protobuf.ListValue",
            new WellKnownType<>(ListValue.parser(), FreeForm::json, FreeForm::list));

    static @Nullable WellKnownType<?> of(Descriptor type) {
        return ALL.get(type.getFullName());
    }

    /** Returns a message in the JSON form of its type, or in the opaque form if it has none. */
    JsonElement json(Message message) {
        try {
            M known = parser.parseFrom(message.toByteString());
            JsonElement json = known.getUnknownFields().asMap().isEmpty() ? toJson.apply(known) : null;
            return json == null ? OpaqueForm.of(message) : json;
        } catch (InvalidProtocolBufferException e) {
            return OpaqueForm.of(message);
        }
    }

    /** Returns the encoded message that a JSON value represents. */
    ByteString bytes(JsonElement json) {
        return fromJson.apply(json).toByteString();
    }

    private static @Nullable JsonElement json(Timestamp time) {
        // The output equals that of Timestamps.toString, whose first call in a process takes 30 ms.
        return Timestamps.isValid(time)
                ? new JsonPrimitive(Instant.ofEpochSecond(time.getSeconds(), time.getNanos())
                        .toString())
                : null;
    }

    private static Timestamp timestamp(JsonElement json) {
        String text = Scalars.text(json);
        try {
            // YAML and SQL write a space between date and time.
            boolean hasSpace = text.indexOf(' ') == "2026-01-31".length();
            Instant time = TIME.parse(hasSpace ? text.replace(' ', 'T') : text, Instant::from);
            return Timestamps.checkValid(Timestamp.newBuilder()
                    .setSeconds(time.getEpochSecond())
                    .setNanos(time.getNano())
                    .build());
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw new UnfitJsonException(json, "is not a time; write it as in \"2026-01-31T12:00:00Z\"");
        }
    }

    private static @Nullable JsonElement json(Duration duration) {
        return Durations.isValid(duration) ? new JsonPrimitive(Durations.toString(duration)) : null;
    }

    private static Duration duration(JsonElement json) {
        try {
            return Durations.parse(Scalars.text(json));
        } catch (ParseException e) {
            throw new UnfitJsonException(json, "is not a duration; write it in seconds, as in \"5s\" or \"0.25s\"");
        }
    }

    private static @Nullable JsonElement json(FieldMask mask) {
        // Protobuf's form has names in lowerCamelCase. That would lose a name like line_2, which survives unconverted.
        for (String text : List.of(FieldMaskUtil.toJsonString(mask), String.join(",", mask.getPathsList()))) {
            if (FieldMaskUtil.fromJsonString(text).equals(mask)) {
                return new JsonPrimitive(text);
            }
        }
        return null;
    }

    private static FieldMask fieldMask(JsonElement json) {
        return FieldMaskUtil.fromJsonString(Scalars.string(json));
    }
}
