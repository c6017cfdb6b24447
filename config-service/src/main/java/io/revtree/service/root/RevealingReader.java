package io.revtree.service.root;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.FieldPath;
import io.revtree.Region;
import io.revtree.SecretException;
import io.revtree.Violation;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.NodeReader;
import io.revtree.service.Unrevealed;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.value.NodeValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reads of one snapshot with plain secrets. Every reveal of every front end is made and logged here. Used by one thread. */
final class RevealingReader implements NodeReader {

    private final ConfigSnapshot sealed;
    private final ConfigSnapshot plain;
    private final ReadFilter filter;
    private final Unrevealed unrevealed;
    private final boolean isEffective;

    RevealingReader(
            ConfigRoot root, ConfigSnapshot sealed, ReadFilter filter, Unrevealed unrevealed, boolean isEffective) {
        if (filter.permit().revealable() == Region.NONE) {
            throw filter.permit().refusal("reveal secrets");
        }
        if (!Bridge.CORE.hasKeyring(root)) {
            throw new SecretException(
                    null,
                    "revealing needs the private key, and none was given; give --key-file FILE with --store, or start the"
                            + " server with it");
        }
        this.sealed = sealed;
        this.plain = sealed.revealed(filter.permit().revealable(), unrevealed::add);
        this.filter = filter;
        this.unrevealed = unrevealed;
        this.isEffective = isEffective;
    }

    @Override
    public Message get(String path, int depth) {
        require(path, depth != 0);
        List<Violation> spoiled = new ArrayList<>();
        Message node = LazyNode.ifLarge(revealed(spoiled::add), path, depth);
        if (node instanceof LazyNode) {
            // An answer names the spoiled values before its content, so they are found in a pass of their own.
            LazyNode.readThrough(plain, path, depth);
            node = LazyNode.of(revealed(again -> {}), path, depth);
        } else {
            spoiled.forEach(unrevealed::add);
        }
        log(path, null, depth);
        return node;
    }

    @Override
    public NestedValue get(String path, FieldPath field) {
        require(path, false);
        // The sealed node resolves the selectors, as it does without revealing.
        NestedValue stored = NodeValues.present(path, NodeValues.of(sealed.schema(), sealed.get(path, 0)), field);
        FieldPath byPositions = stored.pathByPositions();
        List<Violation> spoiled = new ArrayList<>();
        NestedValue node = NodeValues.of(sealed.schema(), revealed(spoiled::add).get(path, 0));
        spoiled.stream()
                .filter(value -> node.at(FieldPath.parse(value.field()))
                        .pathByPositions()
                        .startsWith(byPositions))
                .forEach(unrevealed::add);
        log(path, stored.path(), 0);
        return node.at(byPositions).orDefault();
    }

    @Override
    public Stream<Message> list(String container, int depth) {
        require(container, true);
        ConfigPath path = ConfigPath.parse(container);
        Supplier<Stream<String>> paths =
                () -> sealed.keys(container).map(key -> path.with(key).toString());
        requireLayers(paths, depth);
        return paths.get().map(child -> item(child, depth));
    }

    @Override
    public void requireLayers(Supplier<Stream<String>> paths, int depth) {
        if (isEffective && (filter.hides() || filter.permit().revealable() != Region.ALL)) {
            ConfigSnapshot unreported = revealed(spoiled -> {});
            paths.get().forEach(path -> LazyNode.readThrough(unreported, path, depth));
        }
    }

    @Override
    public Message item(String path, int depth) {
        require(ConfigPath.parse(path).above().toString(), true);
        return mayReveal(path, depth != 0) ? get(path, depth) : LazyNode.ifLarge(sealed, path, depth);
    }

    private ConfigSnapshot revealed(Consumer<Violation> spoiled) {
        return sealed.revealed(filter.permit().revealable(), spoiled);
    }

    private void require(String path, boolean isDeep) {
        filter.require(sealed, path);
        if (!mayReveal(path, isDeep)) {
            throw filter.permit().refusal("reveal the secrets of " + path);
        }
    }

    /** Returns whether a read can have any plain secret. Those that the caller may not reveal stay sealed in it. */
    private boolean mayReveal(String path, boolean isDeep) {
        Region.Extent extent = filter.permit().revealable().extent(sealed, path);
        return isDeep ? extent != Region.Extent.NONE : extent.hasPlace();
    }

    private void log(String path, @Nullable FieldPath field, int depth) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("path", sealed.canonicalPath(path).toString());
        details.put(field == null ? "depth" : "field", field == null ? depth : field.toString());
        if (isEffective) {
            details.put("effective", true);
        }
        details.put("commit", sealed.commit().id().toString());
        filter.permit().audit().record("reveal", details);
    }
}
