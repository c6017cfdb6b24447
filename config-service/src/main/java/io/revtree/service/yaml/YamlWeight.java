package io.revtree.service.yaml;

import io.revtree.internal.proto.json.InvalidJsonException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * The sum of a weight for each value in a YAML text, as if all aliases were written out. The pass builds no values, so a server can
 * estimate the memory for a text before it reads the text.
 */
public final class YamlWeight {

    /** More than any memory, and far from an overflow. */
    private static final long WEIGHT_MAX = 1L << 50;

    /** A list or a mapping that has not ended yet, with the sum before it, and whether it is the value of a {@code <<}. */
    private record Begun(CollectionStartEvent start, long sumBefore, boolean isMerged) {}

    private YamlWeight() {}

    /**
     * Returns the sum. For a text that is not YAML, it covers what stands before the error.
     *
     * @param text the text
     * @param ofCollection the weight of a list or a mapping, without its content
     * @param ofScalar returns the weight of a key or a scalar
     * @return the sum
     */
    public static long of(String text, long ofCollection, ToLongFunction<String> ofScalar) {
        Map<Anchor, Long> anchors = new HashMap<>();
        Deque<Begun> open = new ArrayDeque<>();
        long sum = 0;
        long copies = 0;
        int openMerges = 0;
        boolean followsMergeKey = false;
        try {
            YamlEvents events = new YamlEvents(YamlEscapes.resolve(text));
            for (Event event = events.next();
                    event.getEventId() != Event.ID.StreamEnd && sum + copies < WEIGHT_MAX;
                    event = events.next()) {
                if (event instanceof CollectionStartEvent start) {
                    open.push(new Begun(start, sum, followsMergeKey));
                    openMerges += followsMergeKey ? 1 : 0;
                    sum += ofCollection;
                } else if (event instanceof CollectionEndEvent) {
                    Begun begun = open.pop();
                    long weight = sum - begun.sumBefore;
                    if (begun.isMerged && --openMerges > 0) {
                        copies += weight; // the enclosing merge copies these members once more
                    }
                    begun.start.getAnchor().ifPresent(name -> anchors.put(name, weight));
                } else if (event instanceof ScalarEvent scalar) {
                    long weight = ofScalar.applyAsLong(scalar.getValue());
                    scalar.getAnchor().ifPresent(name -> anchors.put(name, weight));
                    sum += weight;
                } else if (event instanceof AliasEvent alias) {
                    sum += anchors.getOrDefault(alias.getAlias(), 0L);
                }
                followsMergeKey = YamlTag.isMergeKey(event);
            }
            return sum + copies;
        } catch (InvalidJsonException e) {
            return sum + copies; // the reader reports the error
        }
    }
}
