package io.revtree.internal.check.rules;

import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.Reference;
import io.revtree.Violation;
import io.revtree.Violations;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.path.PathTranslation;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A {@link RuledState} with the paths of a program. Rules use the names of their commit's schema, whereas a program reads every commit by
 * its own protos, which may have renamed a field. Thread-safe.
 *
 * @param shown the program's type of the root
 */
public record RuledView(RuledState ruled, NodeType shown) {

    /** See {@link RuledState#check}. */
    public void check(Violations out) {
        ruled.check(found -> out.add(new Violation(
                toShown(found.path()),
                found.field(),
                found.rule(),
                found.message(),
                found.value(),
                found.related().stream().map(this::toShown).toList())));
    }

    /** See {@link RuledState#referencesTo}. */
    public Stream<Reference> referencesTo(ConfigPath path) {
        return ruled.referencesTo(toRuled(path)).map(this::toShown);
    }

    /** See {@link RuledState#referencesFrom}. */
    public List<Reference> referencesFrom(ConfigPath path) {
        return ruled.referencesFrom(toRuled(path)).stream().map(this::toShown).toList();
    }

    /** See {@link RuledState#referredContainers}. */
    public SortedMap<String, String> referredContainers(ConfigPath path) {
        SortedMap<String, String> containers = new TreeMap<>(ruled.referredContainers(toRuled(path)));
        containers.replaceAll((field, container) -> toShown(container));
        return containers;
    }

    private Reference toShown(Reference reference) {
        return new Reference(toShown(reference.path()), reference.field(), toShown(reference.target()));
    }

    private String toShown(String path) {
        try {
            return ruledType() == shown
                    ? path
                    : Objects.toString(PathTranslation.translate(ConfigPath.parse(path), ruledType(), shown), path);
        } catch (InvalidPathException e) {
            return path; // the target of a dangling reference can be any text
        }
    }

    private ConfigPath toRuled(ConfigPath path) {
        return Objects.requireNonNullElse(PathTranslation.translate(path, shown, ruledType()), path);
    }

    private NodeType ruledType() {
        return ruled.state().tree().context().rootType();
    }
}
