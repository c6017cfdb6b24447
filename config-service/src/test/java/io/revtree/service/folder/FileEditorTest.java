package io.revtree.service.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.AnyProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.StructProto;
import com.google.protobuf.TextFormat;
import io.revtree.Schema;
import io.revtree.service.folder.Layout.NodeFile;
import io.revtree.service.text.Format;
import io.revtree.service.text.InputFaults;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FileEditorTest {
    private static final Layout LAYOUT = new Layout(schema(), List.of("/"), List.of());
    private static final FolderTexts FOLDER = FolderTexts.of("", Map.of());
    private static final FileEditor EDITOR = new FileEditor(LAYOUT, FOLDER);
    private static final NodeParser PARSER = new NodeParser(LAYOUT, FOLDER);

    private static Schema schema() {
        try {
            FileDescriptorProto file = TextFormat.parse("""
                    name: "box.proto" syntax: "proto3"
                    dependency: ["google/protobuf/struct.proto", "google/protobuf/any.proto"]
                    message_type { name: "Box"
                      field { number: 1 name: "id" type: TYPE_INT32 }
                      field { number: 2 name: "text" type: TYPE_STRING }
                      field { number: 3 name: "max_rate" type: TYPE_INT64 }
                      field { number: 4 name: "tags" type: TYPE_STRING label: LABEL_REPEATED }
                      field { number: 5 name: "labels" type_name: "LabelsEntry" label: LABEL_REPEATED }
                      field { number: 6 name: "free" type_name: ".google.protobuf.Value" }
                      field { number: 7 name: "kids" type_name: "Box" label: LABEL_REPEATED }
                      field { number: 8 name: "rules" type_name: "Rule" label: LABEL_REPEATED }
                      field { number: 9 name: "any" type_name: ".google.protobuf.Any" }
                      field { number: 10 name: "ratio" type: TYPE_FLOAT }
                      nested_type { name: "LabelsEntry" options { map_entry: true }
                        field { number: 1 name: "key" type: TYPE_STRING }
                        field { number: 2 name: "value" type: TYPE_STRING } } }
                    message_type { name: "Rule"
                      field { number: 1 name: "id" type: TYPE_INT32 }
                      field { number: 2 name: "text" type: TYPE_STRING }
                      field { number: 3 name: "max_rate" type: TYPE_INT64 } }
                    """, FileDescriptorProto.class);
            FileDescriptor[] imports = {StructProto.getDescriptor(), AnyProto.getDescriptor()};
            Descriptor box = FileDescriptor.buildFrom(file, imports).findMessageTypeByName("Box");
            return Schema.builder(DynamicMessage.getDefaultInstance(box))
                    .child("Box.kids", "id")
                    .build();
        } catch (IOException | DescriptorValidationException e) {
            throw new AssertionError(e);
        }
    }

    private static Message node(NodeFile file, String text) {
        Message node = PARSER.parse(file, Format.ofFile(file.name()).source(text), new InputFaults());
        return file.level().declared.sorted(Objects.requireNonNull(node, text));
    }

    private static @Nullable String edit(String name, String before, String after) {
        NodeFile file = LAYOUT.file(name);
        return EDITOR.edit(file, before, node(file, after));
    }

    /** Each line has a text before and after an edit, with ¶ for a line break. */
    private static Stream<String> edits() {
        return """
                text: 'a'  # c => text: 'it''s'  # c
                text: 'a' => text: "\\t"
                text: "a" => text: "b"
                text: a => text: "no"
                text: 10.0.0.1/8 => text: 10.0.0.2/8
                text: 65001 => text: 65002
                free: 1 => free: "1"
                free: null¶id: 1 => id: 1
                maxRate: 1¶id: 0x10¶ratio: 0.10 => maxRate: 2¶id: 0x10¶ratio: 0.10
                id: 0¶tags: []¶any:¶text: a => id: 0¶tags: []¶any:¶text: b
                id: 1 # c¶text: a¶# d¶maxRate: 4 => id: 0 # c¶# d¶maxRate: 0
                # c¶¶id: 1¶# d => # c¶¶{}¶# d
                {} # c¶ => id: 1 # c¶text: a¶
                text: # c¶id: 1 => text: a # c¶id: 1
                text: !!str a # c => text: b # c
                text: | # c¶    a¶    b¶¶id: 1 => text: | # c¶    a¶    c¶¶id: 1
                text: >- # c¶  a¶  b¶id: 1 => text: >- # c¶  c¶id: 1
                text: |+¶  a¶¶ => text: |+¶  a¶¶ratio: 0.5¶
                text: a # c¶ => text: |- # c¶  a¶  b¶
                text: a¶   # c¶ => text: "a\\nb"¶   # c¶
                tags: [😀, b, c] # d => tags: [😀, "x,y", c] # d
                tags: [a, b, c] => tags: [b]
                tags: [b] => tags: [a, b, c]
                tags: # c¶- a¶id: 1 => tags: [] # c¶id: 1
                tags: [] # c¶id: 1 => tags: # c¶- a¶id: 1
                tags:¶  # c¶  - b => tags:¶  - a¶  # c¶  - b
                tags: &t¶- b => tags: &t¶- a¶- b
                free: [a: 1, b] => free: [a: 2, b]
                free: {a, b: 1} => free: {a: 2, b: 1}
                ? text¶: a # c => ? text¶: b # c
                rules:¶- id: 1¶  text: a # c => rules:¶- text: a # c
                rules:¶- id: 1 # a¶- id: 2 # b => rules:¶- id: 2 # b¶  text: x
                kids:¶- id: 5 # e¶- id: 1 # a¶- id: 3 => kids:¶- id: 5 # e¶  text: x¶- id: 1 # a¶- id: 2
                any: {maxRate: 1, '@type': a/Rule} => any: {maxRate: 2, '@type': a/Rule}
                gone: 1¶id: x # c¶tags: a # d => id: 1 # c¶tags: # d¶- a
                $schema: a¶id: 1 => $schema: a¶id: 2
                text: &a LINE1¶tags: [*a] # c => text: &a b¶tags: [LINE1] # c
                text: &a a¶tags: [*a] => text: &a b¶tags: [*a]
                text: &a a¶tags: [*a, *a] => text: &a a¶tags: [*a, b]
                labels: &a {k: v}¶free: *a # c => labels: &a {k: w}¶free: # c¶  k: v
                x-a: &a {id: 1, text: a}¶<<: *a # c => x-a: &a {id: 1, text: a}¶<<: *a # c¶id: 0
                rules:¶- &a {id: 1}¶- <<: [*a] => rules:¶- &a {id: 2}¶- <<: [*a]¶  id: 1
                x-a: &a {k: v, l: w}¶labels:¶  <<: *a => x-a: &a {k: v, l: w}¶labels:¶  l: w
                <<: &a¶  id: 1 # c¶rules: [*a] => <<: &a¶  id: 2 # c¶rules: [*a]
                %YAML 1.2¶---¶id: 1¶...¶ => %YAML 1.2¶---¶id: 1¶text: a¶...¶
                {"text": "a", "id": 1} => {"text": "b", "tags": ["c"]}
                {¶\t"text": "a",¶\t"id": 1¶} => {¶\t"text": "a"¶}
                {¶  "text": "a"¶} => {¶  "text": "a",¶  "tags": ["c"]¶}
                """.lines();
    }

    @ParameterizedTest
    @MethodSource("edits")
    void anEditKeepsTheSpellingOfTheFile(String edit) {
        for (String lineBreak : edit.indexOf('¶') < edit.indexOf(" => ") ? List.of("\n", "\r\n") : List.of("\n")) {
            String[] texts = edit.replace("¶", lineBreak).split(" => ", 2);
            assertThat(edit(edit.matches("\\{[\"¶].*") ? "root.json" : "root.yaml", texts[0], texts[1]))
                    .isEqualTo(texts[1]);
        }
    }

    @Test
    void anEditThatWouldChangeAnotherValueIsNotUsed() {
        // Without the member in between, the comment would be a line of the text.
        assertThat(edit("root.yaml", "text: |\n  a\nfree: 1\n  # c\n", "text: |\n  a\n"))
                .isNull();
    }

    @Test
    @Tag("ci")
    void randomChangesKeepAllOtherLinesOfRandomFiles() {
        long first = Long.getLong("revtree.seed", 1);
        for (long seed = first; seed < first + 150 * Integer.getInteger("revtree.rounds", 1); seed++) {
            CommentedFile model = new CommentedFile(new Random(seed));
            String before = model.text();
            boolean isSingle = seed % 2 == 0;
            model.change(isSingle);
            String after = model.text();

            String edited = edit("root.yaml", before, after);

            String story = "seed " + seed + ":\n" + before + "\nto\n" + after + "\ngave\n" + edited;
            assertThat(edited).as(story).isNotNull();
            NodeFile file = LAYOUT.file("root.yaml");
            assertThat(node(file, Objects.requireNonNull(edited))).as(story).isEqualTo(node(file, after));
            for (String unit : List.of("# c\\d+", "(?m)^.*\\d{4}.*?(?=,?$)")) {
                List<String> shared = new ArrayList<>(find(unit, before));
                shared.retainAll(find(unit, after));
                assertThat(find(unit, edited).stream().filter(shared::contains).toList())
                        .as(story)
                        .isEqualTo(shared);
            }
        }
    }

    @Test
    void aMangledFileIsEditedRightOrNotAtAll() {
        long seed = Long.getLong("revtree.seed", 1);
        Random random = new Random(seed);
        List<String[]> edits =
                edits().map(edit -> edit.replace('¶', '\n').split(" => ", 2)).toList();
        String[] marks = "\n~\r~ ~\t~? ~: ~- ~,~&a ~*a ~! ~ #~|~{}~[]~<<: ~'~---\n~".split("~", -1);
        NodeFile file = LAYOUT.file("root.yaml");
        List<Message> nodes = edits.stream()
                .map(edit -> node(file, edit[1].replace('\t', ' ')))
                .toList();
        for (int round = 0; round < 5 * 150 * Integer.getInteger("revtree.rounds", 1); round++) {
            int chosen = random.nextInt(edits.size());
            StringBuilder text = new StringBuilder(edits.get(chosen)[0].replace("😀", "a"));
            for (int i = random.nextInt(3); i >= 0; i--) {
                int at = random.nextInt(text.length() + 1);
                text.replace(at, at + random.nextInt(3), marks[random.nextInt(marks.length)]);
            }
            Message wanted = nodes.get(random.nextBoolean() ? chosen : random.nextInt(nodes.size()));
            assertThatCode(() -> {
                        String edited = EDITOR.edit(file, text.toString(), wanted);
                        assertThat(edited == null ? wanted : node(file, edited)).isEqualTo(wanted);
                    })
                    .as("seed %d: %s", seed, text)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void aFileThatIsTooDeepForTheStackIsNotEdited() {
        String holder = "x-a: &a " + "[".repeat(999) + "]".repeat(999);
        assertThat(edit("root.yaml", holder + "\nid: 1", "id: 2")).isNull();
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text.replace(", #", " #"))
                .results()
                .map(match -> match.group())
                .toList();
    }
}
