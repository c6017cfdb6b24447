package io.revtree.cli.format;

import com.google.gson.JsonElement;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.json.JsonSink;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.yaml.YamlWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The YAML of a node or a list of nodes, with the value that each line belongs to. */
final class YamlOutline {

    private final List<String> lines;

    /** The position of the last character of each line in the text. */
    private final List<Integer> lineEnds = new ArrayList<>();

    /** The members and elements, by the position in the text at which they begin. */
    private final NavigableMap<Integer, Position> places = new TreeMap<>();

    /** Writes a message, or a list of messages, as {@code get} prints it. An unset value has no lines. */
    YamlOutline(@Nullable NestedValue value) {
        YamlWriter yaml = new YamlWriter();
        if (value != null && value.value() != null) {
            Position whole = new Position(null, null);
            whole.value = value;
            places.put(0, whole);
            write(value, new Recorder(yaml, whole));
        }
        lines = yaml.toString().lines().toList();
        int next = 0;
        for (String line : lines) {
            next += line.length() + 1;
            lineEnds.add(next - 2);
        }
    }

    private static void write(NestedValue value, JsonSink sink) {
        if (value.value() instanceof Message message) {
            value.codec().write(message, false, sink);
            return;
        }
        sink.beginArray();
        value.parts().forEach(element -> write(element, sink));
        sink.endArray();
    }

    List<String> lines() {
        return lines;
    }

    /** Returns the path of the innermost value that has all lines from one to the one before another. */
    FieldPath around(int begin, int end) {
        Position first = innermost(begin);
        Position last = innermost(end - 1);
        while (!first.equals(last)) {
            if (first.depth >= last.depth) {
                first = Objects.requireNonNull(first.above);
            } else {
                last = Objects.requireNonNull(last.above);
            }
        }
        return first.value().path();
    }

    private Position innermost(int line) {
        return Objects.requireNonNull(places.floorEntry(lineEnds.get(line))).getValue();
    }

    /** A member or an element. Its value is looked up only for a hunk's header. */
    private static final class Position {
        final @Nullable Position above;
        final FieldPath.@Nullable Step step;
        final int depth;

        @Nullable
        NestedValue value;

        /** The number of elements so far; -1 unless this is a list. */
        int elements = -1;

        Position(@Nullable Position above, FieldPath.@Nullable Step step) {
            this.above = above;
            this.step = step;
            this.depth = above == null ? 0 : above.depth + 1;
        }

        NestedValue value() {
            if (value == null) {
                NestedValue whole = Objects.requireNonNull(above).value();
                try {
                    value = whole.at(FieldPath.NODE.with(Objects.requireNonNull(step)));
                } catch (InvalidPathException e) {
                    value = whole; // a member such as "@type" has no path
                }
            }
            return value;
        }
    }

    /** Passes JSON on to the writer, and notes where each part begins. */
    private final class Recorder implements JsonSink {
        private final YamlWriter yaml;
        private final Deque<Position> open = new ArrayDeque<>();

        /** The place of the next value, unless that is an element. */
        private Position named;

        Recorder(YamlWriter yaml, Position whole) {
            this.yaml = yaml;
            this.named = whole;
        }

        @Override
        public void beginObject() {
            open.push(next());
            yaml.beginObject();
        }

        @Override
        public void endObject() {
            open.pop();
            yaml.endObject();
        }

        @Override
        public void beginArray() {
            open.push(next());
            open.element().elements = 0;
            yaml.beginArray();
        }

        @Override
        public void endArray() {
            open.pop();
            yaml.endArray();
        }

        @Override
        public void name(String name) {
            named = begin(new FieldPath.Key(name));
            yaml.name(name);
        }

        @Override
        public void scalar(JsonElement value) {
            Position _ = next();
            yaml.scalar(value);
        }

        private Position next() {
            Position list = open.peek();
            return list == null || list.elements < 0 ? named : begin(new FieldPath.Index(list.elements++));
        }

        private Position begin(FieldPath.Step step) {
            Position place = new Position(open.element(), step);
            places.put(yaml.length() + 1, place); // behind the line feed that the writer may add first
            return place;
        }
    }
}
