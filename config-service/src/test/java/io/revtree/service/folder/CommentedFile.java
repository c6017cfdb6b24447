package io.revtree.service.folder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/** A random handwritten file for the schema of {@link FileEditorTest}. Each comment and value has a unique number of four digits. */
final class CommentedFile {
    private static final List<String> TEXTS = List.of(
            "w%d",
            "😀 %d",
            "'it''s #%d'",
            "\"a\\n%d\\n\"",
            "\"[%d], x: \\L\"",
            "%d",
            "10.0.%d.1",
            "' %d'",
            "!!str %d",
            "&a w%d");

    private final Random random;
    private final List<Item> scalars = new ArrayList<>();
    private final List<Item> collections = new ArrayList<>();
    private final String lineBreak;
    private final Item root;
    private int number = 1000;

    CommentedFile(Random random) {
        this.random = random;
        this.lineBreak = random.nextBoolean() ? "\n" : "\r\n";
        this.root = new Item("", "box", 0, false);
    }

    String text() {
        return (root.items.stream()
                                .map(item -> item.line("", false, ""))
                                .collect(Collectors.joining())
                                .substring(1) + "\n")
                .replace("\n", lineBreak);
    }

    /** Changes one scalar, or else adds or removes one item in each of some collections that are equally deep. */
    void change(boolean isSingle) {
        if (isSingle) {
            Item item = pick(scalars);
            item.scalar = item.kind.equals("number") && random.nextBoolean() ? "0" : item.newScalar();
            return;
        }
        int depth = pick(collections).depth;
        for (Item owner :
                collections.stream().filter(each -> each.depth == depth).toList()) {
            Item item = pick(owner.items);
            if (random.nextBoolean() && owner.items.size() > 1 && !item.kind.equals("id")) {
                owner.items.remove(item);
            } else {
                owner.grow();
            }
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private final class Item {
        final String above = random.nextInt(4) == 0 ? "# c" + number++ : "";
        final String behind = random.nextBoolean() ? " # c" + number++ + " 😀" : "";
        final int style = random.nextInt(8);
        final List<Item> items = new ArrayList<>();
        final String name;
        final String kind;
        final int depth;
        final boolean inFlow;
        String scalar = "";

        Item(String name, String type, int depth, boolean inFlow) {
            this.name = name;
            this.kind = !type.equals("free") ? type : depth > 3 ? "text" : pick(List.of("text", "object", "array"));
            this.depth = depth;
            this.inFlow = inFlow;
            if (List.of("id", "number", "text").contains(kind)) {
                scalar = newScalar();
                scalars.addAll(kind.equals("id") ? List.of() : List.of(this));
                return;
            }
            collections.add(this);
            if (kind.equals("box") || kind.equals("rule")) {
                add("id", "id");
            }
            for (int i = depth == 0 ? 6 : random.nextInt(3); i >= 0; i--) {
                grow();
            }
        }

        String newScalar() {
            List<String> forms = inFlow || style > 1 ? TEXTS : List.of("|\na%d\n\nb", ">-\na\nb%d");
            return (kind.equals("text") ? pick(forms) : "%d").replace("%d", String.valueOf(number++));
        }

        void grow() {
            switch (kind) {
                case "box", "rule" -> {
                    List<String> fields = List.of("text", "number", "tags", "labels", "free", "rules", "kids");
                    String field = pick(kind.equals("rule") || depth > 2 ? fields.subList(0, 2) : fields);
                    add(!field.equals("number") ? field : style % 2 == 0 ? "maxRate" : "max_rate", field);
                }
                case "labels", "object" -> add("k" + number++, kind.equals("labels") ? "text" : "free");
                default ->
                    add(
                            "",
                            Map.of("tags", "text", "rules", "rule", "kids", "box")
                                    .getOrDefault(kind, "free"));
            }
        }

        void add(String member, String type) {
            if (member.isEmpty() || items.stream().noneMatch(item -> item.name.equals(member))) {
                // A member before the first one would take the dash from that one's line.
                int first = member.isEmpty() && !kind.equals("array") ? 0 : Math.min(1, items.size());
                items.add(random.nextInt(first, items.size() + 1), new Item(member, type, depth + 1, isFlow()));
            }
        }

        boolean isFlow() {
            return inFlow || (depth > 0 && style < 2);
        }

        String label() {
            return !name.isEmpty() ? name + ": " : inFlow ? "" : "- ";
        }

        String bracketed(String content) {
            return items.get(0).name.isEmpty() ? "[" + content + "]" : "{" + content + "}";
        }

        String inline() {
            return label()
                    + (items.isEmpty()
                            ? scalar
                            : bracketed(items.stream().map(Item::inline).collect(Collectors.joining(", "))));
        }

        String line(String indent, boolean followsDash, String comma) {
            String start = followsDash ? "" : (above.isEmpty() ? "" : "\n\n" + indent + above) + "\n" + indent;
            if (scalar.contains("\n")) {
                return start
                        + label()
                        + scalar.replaceFirst("\n", behind + "\n").replaceAll("\n(?=.)", "\n   " + indent);
            }
            if (items.isEmpty() || (isFlow() && style % 2 == 0)) {
                return start + inline() + comma + behind;
            }
            boolean isCompact = !isFlow() && name.isEmpty() && style < 7;
            boolean isIndentless =
                    !isFlow() && !name.isEmpty() && items.get(0).name.isEmpty() && style < 5;
            StringBuilder lines = new StringBuilder(isCompact ? "" : behind);
            for (int i = 0; i < items.size(); i++) {
                lines.append(items.get(i)
                        .line(
                                indent + (isIndentless ? "" : isCompact ? "  " : "    "),
                                isCompact && i == 0,
                                isFlow() && i + 1 < items.size() ? "," : ""));
            }
            return start + label() + (isFlow() ? bracketed(lines + "\n " + indent) + comma : lines.toString());
        }
    }
}
