package io.revtree.service.yaml;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.NonStringLiterals;
import io.revtree.service.yaml.YamlSpans.Item;
import io.revtree.service.yaml.YamlSpans.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * One pass that gives a YAML or JSON text another value, and copies all that does not change. An alias stays as long as its anchor has the
 * right value, and is written out otherwise. The result can be wrong for rare syntax, so the caller must read it again.
 */
public final class YamlEditor {
    /** The syntax of new values. */
    public enum Syntax {
        BLOCK,
        /** YAML on one line, for places where a block scalar would swallow the comment below it. */
        FLOW,
        JSON
    }

    /** A wanted member of an object, or an element if it has no object. */
    private record Part(@Nullable JsonObject object, String name, JsonElement value) {}

    private static final Pattern REST_OF_LINE = Pattern.compile("[ \t]*+(?:[#\r\n]|\\z)");
    private static final Pattern COMMENT = Pattern.compile("(?<![ \t])[ \t]++#[^\r\n]*+");

    private final String text;
    private final YamlHints hints;
    private final YamlStyles styles;
    private final Syntax syntax;
    private final String lineBreak;
    private final StringBuilder out = new StringBuilder();

    /** The values that the anchors have in the new text. */
    private final Map<Anchor, JsonElement> anchors = new HashMap<>();

    /** The index up to which the text is copied or dropped. */
    private int done;

    /** True if the next token continues the current line, as behind a dash or a bracket. */
    private boolean joins;

    private YamlEditor(String text, YamlHints hints, Syntax syntax) {
        this.text = text;
        this.hints = hints;
        this.styles = new YamlStyles(hints);
        this.syntax = syntax;
        this.lineBreak = text.contains("\r\n") ? "\r\n" : "\n";
    }

    /**
     * Returns a valid text with another value.
     *
     * @param value the value, whose unchanged parts are those that were parsed from the text; the edit changes it
     */
    public static String edit(String text, JsonElement value, YamlHints hints, Syntax syntax) {
        YamlEditor editor = new YamlEditor(text, hints, syntax);
        Span root = YamlSpans.of(syntax == Syntax.JSON ? text.replace('\t', ' ') : text);
        editor.editValue(
                new Item(root.start(), null, root.start(), root, -1),
                hints.unquoted.isEmpty() ? value : editor.withLiterals(value),
                false);
        editor.copyTo(text.length());
        return editor.out.toString();
    }

    /** Returns a value in which the texts that get no quotes are scalars of the syntax. Lists and objects are changed in place. */
    private JsonElement withLiterals(JsonElement value) {
        if (value instanceof JsonObject object) {
            object.asMap().replaceAll((name, member) -> withLiterals(member));
        } else if (value instanceof JsonArray list) {
            list.asList().replaceAll(this::withLiterals);
        } else if (hints.unquoted.contains(value)) {
            return syntax == Syntax.JSON
                    ? NonStringLiterals.json(value.getAsString())
                    : new JsonPrimitive(new YamlScalar(value.getAsString()));
        }
        return value;
    }

    /** Returns the number of {@code #} outside of scalars, which falls if a comment is lost. */
    public static long commentSigns(String text) {
        long signs = signs(text);
        try {
            YamlEvents events = new YamlEvents(YamlEscapes.resolve(text));
            for (Event at = events.next(); signs > 0 && at.getEventId() != Event.ID.StreamEnd; at = events.next()) {
                signs -= at instanceof ScalarEvent scalar ? signs(scalar.getValue()) : 0;
            }
        } catch (InvalidJsonException e) {
            // Any sign behind the error may begin a comment.
        }
        return signs;
    }

    private static long signs(String text) {
        return text.chars().filter(c -> c == '#').count();
    }

    private void editValue(Item item, JsonElement value, boolean inFlow) {
        Span old = item.value();
        NodeEvent event = old.event();
        if (event instanceof AliasEvent alias) {
            if (!styles.isSame(anchors.get(alias.getAlias()), value)) {
                replace(item, value, inFlow);
            }
        } else if (event instanceof ScalarEvent scalar
                ? styles.isSame(YamlTag.value(scalar), value)
                : event.getEventId() == Event.ID.MappingStart
                        ? value instanceof JsonObject object && editMapping(item, object)
                        : value instanceof JsonArray list && editList(item, list)) {
            event.getAnchor().ifPresent(anchor -> anchors.put(anchor, value));
        } else {
            replace(item, value, inFlow);
        }
    }

    private boolean editList(Item owner, JsonArray list) {
        int[] unmoved = IntStream.range(0, owner.value().items().size())
                .map(i -> i < list.size() ? i : -1)
                .toArray();
        int[] partners = hints.partners.getOrDefault(list, unmoved);
        return editItems(
                owner,
                list.asList().stream().map(value -> new Part(null, "", value)).toList(),
                partners);
    }

    private boolean editMapping(Item owner, JsonObject object) {
        List<Item> items = owner.value().items();
        Map<String, JsonElement> inherited = new HashMap<>();
        Map<String, Integer> written = new HashMap<>();
        @Nullable JsonElement[] values = new JsonElement[items.size()];
        if (items.stream().anyMatch(Item::isMerge)) {
            noteAnchors(items.stream().takeWhile(item -> !item.isMerge()).toList(), object);
        }
        for (int i = 0; i < values.length; i++) {
            values[i] = items.get(i).isMerge() ? merged(items.get(i).value(), object, inherited) : null;
        }
        for (int i = 0; i < values.length; i++) {
            Item item = items.get(i);
            if (!item.isMerge()) {
                if (hints.defaults.contains(object.get(item.name()))
                        && !inherited.containsKey(item.name())
                        && !isCommented(item)) {
                    object.remove(item.name());
                }
                values[i] = object.get(item.name());
                written.put(item.name(), i);
            }
        }

        // A new member follows the written one that precedes it in the target, or else the last one.
        Map<Integer, List<Part>> added = new HashMap<>();
        int previous = values.length - 1;
        for (String name : object.keySet()) {
            previous = written.getOrDefault(name, previous);
            if (!written.containsKey(name) && !styles.isSame(inherited.get(name), object.get(name))) {
                added.computeIfAbsent(previous, _ -> new ArrayList<>()).add(new Part(object, name, object.get(name)));
            }
        }
        List<Part> parts = new ArrayList<>(added.getOrDefault(-1, List.of()));
        int[] partners = new int[values.length];
        for (int i = 0; i < values.length; i++) {
            JsonElement value = values[i];
            partners[i] = value == null ? -1 : parts.size();
            if (value != null) {
                parts.add(new Part(object, items.get(i).name(), value));
            }
            parts.addAll(added.getOrDefault(i, List.of()));
        }
        return editItems(owner, parts, partners);
    }

    /** Notes the anchors in members before these are edited, for a {@code <<} beside them. */
    private void noteAnchors(List<Item> items, JsonObject object) {
        for (Item item : items) {
            if (item.value().event() instanceof CollectionStartEvent start
                    && object.get(item.name()) instanceof JsonObject value) {
                start.getAnchor().ifPresent(anchor -> anchors.put(anchor, value));
                noteAnchors(item.value().items(), value);
            }
        }
    }

    /** Returns the new value of a {@code <<}, and notes its members; null if it must go, because it adds an unwanted member. */
    private @Nullable JsonElement merged(Span source, JsonObject wanted, Map<String, JsonElement> inherited) {
        boolean isList = source.event().getEventId() == Event.ID.SequenceStart;
        JsonArray mappings = new JsonArray();
        for (Span span : isList ? source.items().stream().map(Item::value).toList() : List.of(source)) {
            JsonObject inline = new JsonObject();
            span.items().stream()
                    .map(Item::name)
                    .filter(wanted::has)
                    .forEach(name -> inline.add(name, wanted.get(name)));
            JsonElement value = span.event() instanceof AliasEvent alias ? anchors.get(alias.getAlias()) : inline;
            if (!(value instanceof JsonObject mapping) || !wanted.keySet().containsAll(mapping.keySet())) {
                return null;
            }
            mappings.add(mapping);
        }
        mappings.forEach(mapping -> mapping.getAsJsonObject().asMap().forEach(inherited::putIfAbsent));
        return isList ? mappings : mappings.get(0);
    }

    /** Edits, removes and adds items. Returns false, with nothing done, if the collection becomes empty or ceases to be. */
    private boolean editItems(Item owner, List<Part> parts, int[] partners) {
        List<Item> items = owner.value().items();
        if (items.isEmpty() || parts.isEmpty() || partners.length != items.size()) {
            return items.isEmpty() && parts.isEmpty();
        }
        boolean isFlow = owner.value().isFlow();
        int commas = !isFlow ? 0 : parts.size() - (items.get(items.size() - 1).comma() < 0 ? 1 : 0);
        int[] nextKept = new int[items.size() + 1];
        nextKept[items.size()] = parts.size();
        for (int i = items.size() - 1; i >= 0; i--) {
            nextKept[i] = partners[i] < 0 ? nextKept[i + 1] : partners[i];
        }

        int next = 0;
        if (partners[0] > 0) {
            // The comments above the first item stay with it.
            Item first = items.get(0);
            boolean ownsLines = ownsLines(first);
            copyTo(ownsLines ? lineEnd(isFlow ? owner.value().start() : owner.slot()) : first.start());
            joins = !ownsLines;
            for (; next < partners[0]; next++) {
                add(parts.get(next), first, isFlow, isFlow);
            }
            write(ownsLines ? "" : isFlow ? " " : "\n", first);
        }
        for (int i = 0; i < items.size(); i++) {
            Item item = items.get(i);
            int end = !isFlow || ownsLines(item) ? lineEnd(item.end()) : item.end();
            if (partners[i] < 0) {
                remove(item, end, i == 0);
            } else {
                editValue(item, parts.get(next).value, isFlow);
                setComma(item, next++ < commas);
            }
            for (; next < nextKept[i + 1]; next++) {
                copyTo(end);
                add(parts.get(next), item, isFlow, next < commas);
            }
        }
        return true;
    }

    private void setComma(Item item, boolean isNeeded) {
        if (isNeeded && item.comma() < 0) {
            copyTo(item.end());
            append(",");
        } else if (!isNeeded && item.comma() >= 0) {
            drop(item.comma(), item.end());
        }
    }

    private void remove(Item item, int end, boolean isFirst) {
        int indent = blanksBefore(item.start());
        if (ownsLines(item)) {
            drop(indent - (text.startsWith("\r\n", indent - 2) ? 2 : 1), end);
        } else if (isFirst || beginsLine(item)) {
            drop(item.start(), end);
            joins = true;
        } else {
            drop(indent, end);
        }
    }

    private void add(Part part, Item neighbor, boolean inFlow, boolean hasComma) {
        JsonObject object = part.object;
        String item;
        if (!inFlow && syntax == Syntax.BLOCK) {
            item = object == null ? styles.element(part.value) : styles.member(object, part.name);
        } else if (object == null) {
            item = (inFlow ? "" : "- ") + flow(part.value, neighbor);
        } else {
            item = (syntax == Syntax.JSON
                            ? new JsonPrimitive(part.name).toString()
                            : styles.flowName(object, part.name))
                    + ": " + flow(part.value, neighbor);
        }
        write((!inFlow || ownsLines(neighbor) ? "\n" : " ") + item + (hasComma ? "," : ""), neighbor);
    }

    /** Replaces a whole value. The comment on its first line stays there. */
    private void replace(Item item, JsonElement value, boolean inFlow) {
        Span old = item.value();
        boolean isScalar = value.isJsonPrimitive() || value.isJsonNull();
        boolean keepsAnchor = isScalar
                && old.event() instanceof ScalarEvent scalar
                && scalar.getTag().isEmpty();
        int from = keepsAnchor ? old.start() : item.slot();
        if (keepsAnchor) {
            old.event().getAnchor().ifPresent(anchor -> anchors.put(anchor, value));
        }
        String spelled = spell(item, value, inFlow);
        int firstLine = YamlSpans.lineEnd(spelled, 0);
        boolean hasSpace = from == item.start() || (keepsAnchor && from < old.end());
        drop(from, old.end());
        append(item.key() != null && text.charAt(item.slot() - 1) != ':' ? ":" : ""); // as in {a, b}
        append((hasSpace || firstLine == 0 ? "" : " ") + spelled.substring(0, firstLine));
        if (!inFlow && syntax != Syntax.JSON) {
            Matcher header =
                    COMMENT.matcher(text).region(from, old.isBlockScalar() ? lineEnd(old.start()) : old.start());
            append(header.find() ? header.group() : "");
            if (old.isFlow() || old.items().isEmpty()) {
                copyTo(lineEnd(old.end()));
            }
            done = lineEnd(old.end());
        }
        write(spelled.substring(firstLine), item);
    }

    /** Returns a value as it follows the colon or dash of an item, indented as if the item began a line. */
    private String spell(Item item, JsonElement value, boolean inFlow) {
        Span old = item.value();
        String quoted = syntax == Syntax.JSON ? null : YamlStyles.quotedLike(old, value);
        if (quoted != null || inFlow || syntax != Syntax.BLOCK) {
            return quoted != null ? quoted : flow(value, item);
        }
        if (item.slot() == item.start()) {
            return styles.block(value);
        }
        JsonObject owner = new JsonObject();
        owner.add("k", value);
        String block =
                (item.key() == null ? styles.element(value) : styles.block(owner)).replaceFirst("^(?:k:|-) ?", "");
        if (old.isBlockScalar() && value.isJsonPrimitive()) {
            if (value.getAsJsonPrimitive().isString() && block.equals(value.getAsString())) {
                block = text.charAt(old.start()) + "-\n  " + block;
            }
            String lines = text.substring(lineEnd(old.start()), old.end()).stripLeading();
            int indent = lines.isEmpty() ? 2 : column(old.end() - lines.length()) - column(item.start());
            return block.replace("\n  ", "\n" + " ".repeat(Math.max(1, indent)));
        }
        return block;
    }

    private String flow(JsonElement value, Item place) {
        return syntax != Syntax.JSON
                ? styles.flow(value)
                : beginsLine(place) ? JsonCodec.pretty(value) : value.toString();
    }

    /** Returns whether an item has a comment behind it, or on the line above. */
    private boolean isCommented(Item item) {
        Span value = item.value();
        Matcher rest = REST_OF_LINE.matcher(text).region(item.end(), text.length());
        int above = blanksBefore(item.start()) - 1;
        return (rest.lookingAt() && rest.group().endsWith("#"))
                || COMMENT.matcher(text)
                        .region(item.slot(), value.isBlockScalar() ? lineEnd(value.start()) : value.start())
                        .find()
                || (beginsLine(item)
                        && text.substring(above - column(above), above).strip().startsWith("#"));
    }

    private boolean ownsLines(Item item) {
        return beginsLine(item)
                && REST_OF_LINE.matcher(text).region(item.end(), text.length()).lookingAt();
    }

    private boolean beginsLine(Item item) {
        return text.startsWith("\n", blanksBefore(item.start()) - 1);
    }

    private int blanksBefore(int index) {
        int start = index;
        while (start > 0 && (text.charAt(start - 1) == ' ' || text.charAt(start - 1) == '\t')) {
            start--;
        }
        return start;
    }

    private int column(int index) {
        return index - text.lastIndexOf('\n', index - 1) - 1;
    }

    private int lineEnd(int index) {
        return YamlSpans.lineEnd(text, index);
    }

    /** Appends new text, with the line breaks of the old one and the indentation of an item. */
    private void write(String lines, Item item) {
        if (lines.contains("\n")) {
            String indent = text.substring(item.start() - column(item.start()), item.start())
                    .replaceAll("\\S", " ");
            append(lines.replaceAll("\n(?!\n)", "\n" + indent).replace("\n", lineBreak));
        } else {
            append(lines);
        }
    }

    private void drop(int from, int to) {
        copyTo(from);
        done = to;
    }

    private void copyTo(int index) {
        if (index > done) {
            append(text.substring(done, index));
            done = index;
        }
    }

    private void append(String part) {
        if (!joins) {
            out.append(part);
        } else if (!part.isBlank()) {
            // A comment keeps its line, and the space before it.
            out.append(part.stripLeading().startsWith("#") && !out.isEmpty() ? part : part.stripLeading());
            joins = false;
        }
    }
}
