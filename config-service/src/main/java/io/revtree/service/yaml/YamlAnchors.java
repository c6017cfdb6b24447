package io.revtree.service.yaml;

import com.google.gson.JsonElement;
import java.util.HashMap;
import java.util.Map;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;

/** The anchors of a YAML text, and the limits on what its aliases repeat: a few lines can stand for more than any memory holds. */
final class YamlAnchors {

    /** Aliases can repeat this many values in any text, and some more for each of its characters. */
    private static final long VALUES_MIN = 1_000_000;

    private static final long VALUES_PER_CHARACTER = 10;

    private static final long CHARACTERS_MAX = 64 << 20;

    /**
     * A value with its extent, as if all aliases were written out.
     *
     * @param values the number of scalars, lists and mappings, keys included
     * @param characters the length of the scalars, and one more for each value
     * @param depth the number of lists and mappings within one another
     */
    record Node(JsonElement json, long values, long characters, int depth) {}

    private final Map<Anchor, Node> nodes = new HashMap<>();
    private final long valuesMax;
    private long values;
    private long characters;

    YamlAnchors(int textLength) {
        valuesMax = VALUES_MIN + VALUES_PER_CHARACTER * textLength;
        characters = textLength;
    }

    /** Forgets all anchors, since each holds for one document. */
    void nextDocument() {
        nodes.clear();
    }

    /** Forgets the value that had the anchor of a beginning one. */
    void begin(NodeEvent event) {
        if (event.getAnchor().isPresent()) {
            nodes.remove(event.getAnchor().get());
        }
    }

    /** Remembers a value that has ended, unless a value within it has taken the name of its anchor. */
    void end(NodeEvent event, Node node) {
        if (event.getAnchor().isPresent()) {
            nodes.putIfAbsent(event.getAnchor().get(), node);
        }
    }

    /**
     * Returns the value that an alias repeats.
     *
     * @param depth the number of lists and mappings around the alias
     */
    Node repeat(AliasEvent alias, int depth) {
        Node node = nodes.get(alias.getAlias());
        if (node == null) {
            throw YamlEvents.refused(
                    alias,
                    "no anchor &" + alias.getAlias() + " is complete before this alias; define the anchor first",
                    "no anchor is complete before this alias; put a text that begins with * into quotes");
        }
        YamlEvents.checkDepth(depth + node.depth, alias);
        values += node.values;
        characters += node.characters;
        if (characters > CHARACTERS_MAX) {
            throw YamlEvents.refused(alias, "with all aliases written out, the text is over 64 MiB");
        }
        if (values > valuesMax) {
            throw YamlEvents.refused(
                    alias, "the aliases repeat more than " + valuesMax + " values; import the text in parts");
        }
        return node;
    }
}
