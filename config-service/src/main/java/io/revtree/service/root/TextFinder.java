package io.revtree.service.root;

import com.google.gson.JsonParser;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.FieldPath;
import io.revtree.FoundNode;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ShortSecrets;
import io.revtree.service.TextMatches;
import io.revtree.service.request.TextSearch;
import io.revtree.service.value.NodeValues;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Search for a text in the keys and leaves of a snapshot's nodes. It reads every node, since values have no index. Thread-safe. */
final class TextFinder {

    /** The number of characters of a value that an answer has on each side of the text. */
    private static final int CONTEXT = 100;

    private final ConfigSnapshot snapshot;
    private final Schema schema;
    private final TextSearch search;
    private final Pattern sought;

    TextFinder(ConfigSnapshot snapshot, TextSearch search) {
        this.snapshot = snapshot;
        this.schema = snapshot.schema();
        this.search = search;
        this.sought = Pattern.compile(search.text(), Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    /** Returns the pattern of all searched nodes. */
    String pattern() {
        ConfigPath place = snapshot.canonicalPath(search.path());
        return (place.isRoot() ? "" : place) + "/**";
    }

    /** Searches until it has so many matches, or reaches a bound of {@link TextMatches}. */
    TextMatches part(int limit) {
        String pattern = pattern();
        String after = search.after();
        List<TextMatches.Match> matches = new ArrayList<>();
        int searched = 0;
        long bytes = 0;
        try (Stream<FoundNode> all =
                after == null ? snapshot.find(pattern) : Bridge.CORE.findAfter(snapshot, pattern, after)) {
            Iterator<FoundNode> nodes = all.iterator();
            while (nodes.hasNext()) {
                if (matches.size() == limit || searched == TextMatches.NODES_MAX || bytes >= TextMatches.BYTES_MAX) {
                    return new TextMatches(matches, searched, after);
                }
                FoundNode node = nodes.next();
                TextMatches.Match match = match(node);
                if (match != null) {
                    matches.add(match);
                }
                searched++;
                bytes += node.message().getSerializedSize();
                after = node.path();
            }
        }
        return new TextMatches(matches, searched, null);
    }

    private TextMatches.@Nullable Match match(FoundNode node) {
        List<NestedValue> leaves = new ArrayList<>();
        NodeValues.of(schema, node.message()).parts().forEach(part -> collect(part, leaves));
        if (leaves.isEmpty()) {
            // A key is a leaf of its node. Only one of several fields has a text that no leaf has.
            String key = node.path().substring(node.path().lastIndexOf('/') + 1);
            return key.contains(",") && has(key) ? new TextMatches.Match(node.path(), "", excerpt(key), 1) : null;
        }
        NestedValue best = leaves.stream()
                .filter(leaf -> sought.matcher(text(leaf)).matches())
                .findFirst()
                .orElse(leaves.get(0));
        return new TextMatches.Match(node.path(), best.path().toString(), excerpt(text(best)), leaves.size());
    }

    /** Adds the leaves that have the text, and the entries of maps whose keys have it. */
    private void collect(NestedValue value, List<NestedValue> found) {
        List<NestedValue> parts = value.parts();
        if ((parts.isEmpty() && has(text(value))) || hasInKey(value)) {
            found.add(value);
        }
        parts.forEach(part -> collect(part, found));
    }

    private boolean hasInKey(NestedValue value) {
        List<FieldPath.Step> steps = value.path().steps();
        return steps.get(steps.size() - 1) instanceof FieldPath.Key entry && has(entry.key());
    }

    /** Returns a value as people read it: its JSON, without the quotes of a text. A secret is empty, so that no search finds it. */
    private static String text(NestedValue value) {
        if (value.isSecretText()) {
            return "";
        }
        if (value.value() instanceof String text) {
            return text;
        }
        String json = value.json();
        return json.startsWith("\"") ? JsonParser.parseString(json).getAsString() : ShortSecrets.in(json);
    }

    private boolean has(String text) {
        return text.length() >= search.text().length() && sought.matcher(text).find();
    }

    private String excerpt(String text) {
        Matcher found = sought.matcher(text);
        boolean isThere = found.find();
        int start = isThere ? Math.max(0, found.start() - CONTEXT) : 0;
        int end = Math.min(text.length(), (isThere ? found.end() : 0) + CONTEXT);
        start -= start > 0 && Character.isLowSurrogate(text.charAt(start)) ? 1 : 0;
        end += end < text.length() && Character.isLowSurrogate(text.charAt(end)) ? 1 : 0;
        return (start > 0 ? "…" : "") + text.substring(start, end) + (end < text.length() ? "…" : "");
    }
}
