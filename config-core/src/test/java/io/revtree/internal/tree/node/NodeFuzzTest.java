package io.revtree.internal.tree.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.pattern.PatternState;
import io.revtree.sample.Voltha;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Nodes and path patterns from arbitrary bytes. */
@Tag("ci")
class NodeFuzzTest {

    private static final Trees TREES = Trees.of(Voltha.getDefaultInstance());

    @FuzzTest
    void aNodeIsReadOrReportedAsDamage(byte[] body) {
        StoredObject object = StoredObject.encode(ObjectKind.NODE, List.of(), body);
        TREES.store().writeBlobs(Map.of(object.id(), object.stored()));
        try {
            Tree tree = Tree.load(TREES.freshContext(), object.id(), null);
            Message whole = tree.read(ConfigPath.ROOT, -1);
            // Own fields may have any number (docs/format.md 2.3). Values under that of a child field need not be valid
            // children.
            if (tree.read(ConfigPath.ROOT, 0).getAllFields().keySet().stream()
                    .anyMatch(field -> tree.root().type().child(field.getNumber()) != null)) {
                return;
            }
            // A readable node can be written again: with the same content, but perhaps in other bytes.
            Tree again = TREES.write(Tree.of(TREES.freshContext(), whole), null);
            assertThat(again.read(ConfigPath.ROOT, -1)).isEqualTo(whole);
        } catch (CorruptObjectException e) {
            assertThat(e.getMessage()).isNotBlank();
        } finally {
            TREES.store().deleteBlobs(List.of(object.id()), TREES.store().moment());
        }
    }

    @FuzzTest
    void aParsedPatternIsPrintedAsItWasWrittenAndMatchesItsOwnText(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        PathPattern pattern;
        try {
            pattern = PathPattern.parse(text);
        } catch (InvalidPathException e) {
            return;
        }
        assertThat(PathPattern.parse(pattern.toString())).isEqualTo(pattern);
        PatternState<?> state = pattern.start();
        for (String segment : pattern.segments()) {
            state = state.below(List.of(segment.startsWith("*") ? "x" : segment));
        }
        assertThat(state.isMatch()).isTrue();
    }
}
