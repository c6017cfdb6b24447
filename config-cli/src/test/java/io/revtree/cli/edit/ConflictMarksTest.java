package io.revtree.cli.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.protobuf.Struct;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.text.Format;
import io.revtree.service.text.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;

/** Tests for the text that shows conflicts in place. */
class ConflictMarksTest {

    private static final String OURS = "<<<<<<< main: ";
    private static final Json FREE = new Json(new JsonCodec(Struct.getDescriptor()));

    /** Returns lines, in which {@code name?ours:theirs} is a line that conflicts. An empty version has no line. */
    private static Function<Set<String>, String> versions(String... lines) {
        return theirs -> Arrays.stream(lines)
                .map(line -> line.split("[?:]", -1))
                .map(parts -> parts.length == 1 ? parts[0] : theirs.contains(parts[0]) ? parts[2] : parts[1])
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    /** A value of a random text, which a side does not have if its version is empty. */
    private record Value(String path, String ours, String theirs) {

        boolean conflicts() {
            return !ours.equals(theirs);
        }
    }

    /** Returns some of the values {@code k} and {@code l} of each node down to a depth. */
    private static List<Value> values(String node, int depth, Random random) {
        List<Value> values = new ArrayList<>();
        for (String name : List.of("k", "l")) {
            String ours = String.valueOf(random.nextInt(3)).replace("0", "");
            String theirs = String.valueOf(random.nextInt(3)).replace("0", "");
            values.add(new Value(node + name, ours, random.nextBoolean() ? theirs : ours));
        }
        values.removeIf(value -> random.nextInt(4) > 0);
        for (String child : depth == 0 ? List.<String>of() : List.of("a", "b", "c")) {
            values.addAll(values(node + child + "/", depth - 1, random));
        }
        return values;
    }

    private static String text(List<Value> values, Set<String> theirs, Format format) {
        JsonObject root = new JsonObject();
        for (Value value : values) {
            String version = theirs.contains(value.path) ? value.theirs : value.ours;
            JsonObject node = root;
            String[] steps = value.path.split("/", -1);
            for (int i = 0; i < steps.length - 1 && !version.isEmpty(); i++) {
                if (!node.has(steps[i])) {
                    node.add(steps[i], new JsonObject());
                }
                node = node.getAsJsonObject(steps[i]);
            }
            if (!version.isEmpty()) {
                node.addProperty(steps[steps.length - 1], version);
            }
        }
        return FREE.pretty(FREE.parse(Format.JSON.source(root.toString()), Struct.getDescriptor(), "x"), format);
    }

    /** Keeps one version at each mark, and checks that the text has these versions and no others. */
    private static void checkChoices(List<Value> values, Format format, Random random) {
        List<String> conflicts = new ArrayList<>(
                values.stream().filter(Value::conflicts).map(Value::path).toList());
        Collections.shuffle(conflicts, random);
        String marked = ConflictMarks.mark(conflicts, theirs -> text(values, theirs, format), "main");
        Set<String> named = new TreeSet<>();
        Set<String> theirs = new TreeSet<>();
        List<String> decided = new ArrayList<>();
        boolean keepsTheirs = false;
        boolean isKept = true;
        for (String line : marked.lines().toList()) {
            if (line.startsWith(OURS)) {
                List<String> places = List.of(line.substring(OURS.length()).split(", "));
                keepsTheirs = random.nextInt(4) > 0;
                named.addAll(places);
                theirs.addAll(keepsTheirs ? places : List.of());
                isKept = !keepsTheirs;
            } else if (line.equals("=======")) {
                isKept = keepsTheirs;
            } else if (line.startsWith(">>>>>>> ")) {
                isKept = true;
            } else if (isKept) {
                decided.add(line);
            }
        }
        assertThat(named).containsExactlyInAnyOrderElementsOf(conflicts);
        assertThat(decided)
                .as(marked)
                .isEqualTo(text(values, theirs, format).lines().toList());
    }

    @Property(seed = "1", tries = 1000, shrinking = ShrinkingMode.OFF)
    void eachMarkDecidesItsConflictsAndNothingElse(@ForAll long seed) {
        Random random = new Random(seed);
        checkChoices(values("", 2, random), random.nextBoolean() ? Format.JSON : Format.YAML, random);
    }

    @Test
    void aLineThatIsLeftInAnotherNodeDoesNotMisleadTheMarks() {
        List<Value> values = List.of(new Value("a/k", "2", "1"), new Value("b/k", "1", ""), new Value("b/l", "", "2"));
        for (int seed = 0; seed < 10; seed++) {
            checkChoices(values, Format.YAML, new Random(seed));
        }
    }

    @Test
    void eachConflictIsMarkedAtItsPlace() {
        assertThat(ConflictMarks.mark(
                                List.of("/x b", "/x a"), versions("{", "/x a?1:2", " same", "/x b?3:", "}"), "main")
                        .lines())
                .containsExactly(
                        "{",
                        "<<<<<<< main: /x a",
                        "1",
                        "=======",
                        "2",
                        ">>>>>>> your edit",
                        " same",
                        "<<<<<<< main: /x b",
                        "3",
                        "=======",
                        ">>>>>>> your edit",
                        "}");
    }

    @Test
    void conflictsThatChangeTheSameLineShareTheirMarks() {
        Function<Set<String>, String> text = theirs -> "a\n" + (theirs.isEmpty() ? "" : "x" + theirs.size()) + "]\nz";
        assertThat(ConflictMarks.mark(List.of("1", "2"), text, "main").lines())
                .containsExactly("a", "<<<<<<< main: 1, 2", "]", "=======", "x2]", ">>>>>>> your edit", "z");
    }

    @Test
    void aMissingElementIsMarkedFromItsFirstLineOn() {
        assertThat(ConflictMarks.mark(
                                List.of("x"),
                                theirs -> "  {\n    a\n  },\n" + (theirs.isEmpty() ? "" : "  {\n    x\n  },\n")
                                        + "  {\n    b\n  }",
                                "main")
                        .lines())
                .containsSubsequence("  },", "<<<<<<< main: x", "=======", "  {", "    x", "  },", ">>>>>>> your edit")
                .endsWith("  {", "    b", "  }");
    }

    @Test
    void marksThatAreLeftAreFound() {
        assertThatCode(() -> ConflictMarks.checkDecided("a\n  =======\n")).doesNotThrowAnyException();
        for (String mark : List.of("<<<<<<< main: /x", "=======", ">>>>>>> your edit")) {
            assertThatThrownBy(() -> ConflictMarks.checkDecided("a\n" + mark + "\nb"))
                    .isInstanceOf(CommandFault.class)
                    .hasMessageContaining("line 2 ");
        }
    }
}
