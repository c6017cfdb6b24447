package io.revtree.service.root;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.FieldPath;
import io.revtree.SecretException;
import io.revtree.Violation;
import io.revtree.service.NodeReader;
import io.revtree.service.Reveal;
import io.revtree.service.Unrevealed;
import io.revtree.service.value.NodeValues;
import io.revtree.value.NestedValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reads of one snapshot with plain secrets. Every reveal of every front end is made and logged here. Used by one thread. */
final class RevealingReader implements NodeReader {

    private final ConfigSnapshot sealed;
    private final ConfigSnapshot plain;
    private final RevealRight right;
    private final Unrevealed unrevealed;

    RevealingReader(ConfigRoot root, ConfigSnapshot sealed, RevealRight right, Unrevealed unrevealed) {
        if (!right.isGranted()) {
            throw new SecretException(null, right.caller() + " may not reveal secrets");
        }
        if (!root.hasKeyring()) {
            throw new SecretException(
                    null,
                    "revealing needs the private key, and none was given; give --key-file FILE with --store, or start the"
                            + " server with it");
        }
        this.sealed = sealed;
        this.plain = sealed.revealed(unrevealed::add);
        this.right = right;
        this.unrevealed = unrevealed;
    }

    @Override
    public Message get(String path, int depth) {
        Message node = plain.get(path, depth);
        log(path, null, depth);
        return node;
    }

    @Override
    public NestedValue get(String path, FieldPath field) {
        // The sealed node resolves the selectors, as it does without revealing.
        NestedValue stored = NodeValues.present(path, NodeValues.of(sealed.schema(), sealed.get(path, 0)), field);
        FieldPath byPositions = stored.pathByPositions();
        List<Violation> spoiled = new ArrayList<>();
        NestedValue node =
                NodeValues.of(sealed.schema(), sealed.revealed(spoiled::add).get(path, 0));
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
        ConfigPath path = ConfigPath.parse(container);
        return sealed.keys(container).map(key -> get(path.with(key).toString(), depth));
    }

    private void log(String path, @Nullable FieldPath field, int depth) {
        right.log()
                .accept(new Reveal(
                        right.caller(),
                        sealed.commit().id(),
                        sealed.canonicalPath(path).toString(),
                        field,
                        depth));
    }
}
