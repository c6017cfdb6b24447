package io.revtree.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** A random YAML file of another program, which can change. Each name has values of one kind, so that one schema fits all such files. */
final class RandomFile {

    /** The values of each name as a file spells them. */
    private static final Map<String, List<String>> SCALARS = new LinkedHashMap<>();

    private static final List<String> COLLECTIONS = List.of("tags", "vlans", "limits", "steps");

    static {
        SCALARS.put("mode", List.of("0644", "0600", "0755", "420"));
        SCALARS.put("until", List.of("2031-01-01", "2031-02-28", "2031-02-02T10:00:00Z"));
        SCALARS.put("count", List.of("0", "7", "-3"));
        SCALARS.put("guild", List.of("112233445566778899", "5"));
        SCALARS.put("ratio", List.of("0.5", "0.0001", "2.25"));
        SCALARS.put("timeout", List.of("60.0", "1.5"));
        SCALARS.put("enabled", List.of("true", "false", "yes", "off"));
        SCALARS.put(
                "log-level",
                List.of("info", "'7'", "'no'", "'0644'", "'2031-01-01'", "10.0.0.1", "''", "'0:30.5'", "\"a\\nb\""));
        SCALARS.put("extra", List.of("null", "text", "3", "true", "[]", "{a: 1}"));
        SCALARS.put(":symbol", List.of(":day", ":night"));
    }

    private final Random random;

    /** Each is a map, a list or a spelled scalar, as are their parts. */
    private final List<Object> documents = new ArrayList<>();

    RandomFile(Random random) {
        this.random = random;
        do {
            documents.add(document());
        } while (random.nextInt(3) == 0);
    }

    /** Returns a file that has each name with each of its values in every place, and each form of a document. */
    static String sample() {
        StringJoiner documents = new StringJoiner("---\n");
        for (int i = 0; i < 9; i++) {
            Map<String, Object> scalars = new LinkedHashMap<>();
            for (Map.Entry<String, List<String>> name : SCALARS.entrySet()) {
                scalars.put(
                        name.getKey(), name.getValue().get(i % name.getValue().size()));
            }
            Map<String, Object> all = new LinkedHashMap<>(scalars);
            List<String> modes = SCALARS.get("mode");
            all.putAll(Map.of(
                    "tags", modes, "vlans", Map.of("10", scalars), "limits", scalars, "steps", List.of(scalars)));
            documents.add(block(all, "", null)).add(block(List.of(scalars), "", null));
        }
        return documents.toString();
    }

    private Object document() {
        return random.nextInt(4) == 0 ? value("steps") : mapping(true);
    }

    private Map<String, Object> mapping(boolean isTop) {
        Map<String, Object> members = new LinkedHashMap<>();
        do {
            String name = name(isTop);
            members.put(name, value(name));
        } while (random.nextInt(4) > 0);
        return members;
    }

    private String name(boolean isTop) {
        return pick(isTop && random.nextInt(3) == 0 ? COLLECTIONS : List.copyOf(SCALARS.keySet()));
    }

    private Object value(String name) {
        return switch (name) {
            case "tags" -> new ArrayList<Object>(List.of(value("mode"), value("mode")));
            case "vlans" -> new LinkedHashMap<String, Object>(Map.of(vlan(), mapping(false)));
            case "limits" -> mapping(false);
            case "steps" -> new ArrayList<Object>(List.of(mapping(false), mapping(false)));
            default -> pick(Objects.requireNonNull(SCALARS.get(name)));
        };
    }

    private String vlan() {
        return String.valueOf(1 + random.nextInt(4));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Changes a few values, or adds, removes or replaces a document. */
    void change() {
        int at = random.nextInt(documents.size());
        switch (random.nextInt(8)) {
            case 0 -> documents.add(random.nextInt(documents.size() + 1), document());
            case 1 -> documents.set(at, document());
            case 2 -> {
                if (documents.size() > 1) {
                    documents.remove(at);
                }
            }
            default -> {
                for (int i = 0; i < 3; i++) {
                    change(documents.get(at) instanceof List ? "steps" : "", documents.get(at));
                }
            }
        }
    }

    @SuppressWarnings("unchecked") // see documents
    private void change(String name, Object collection) {
        if (collection instanceof List) {
            List<Object> list = (List<Object>) collection;
            int at = random.nextInt(list.size());
            if (list.get(at) instanceof Map && random.nextBoolean()) {
                change("limits", list.get(at));
            } else if (list.size() > 1 && random.nextBoolean()) {
                list.remove(at);
            } else {
                list.add(at, name.equals("tags") ? value("mode") : mapping(false));
            }
            return;
        }
        Map<String, Object> map = (Map<String, Object>) collection;
        boolean isVlans = name.equals("vlans");
        String member =
                random.nextBoolean() ? pick(List.copyOf(map.keySet())) : isVlans ? vlan() : name(name.isEmpty());
        if (map.containsKey(member) && !(map.get(member) instanceof String) && random.nextInt(4) > 0) {
            change(member, map.get(member));
        } else if (map.size() > 1 && random.nextInt(4) == 0) {
            map.remove(member);
        } else {
            map.put(member, isVlans ? mapping(false) : value(member));
        }
    }

    /** Returns the file in a random layout, which begins with a comment. */
    String text() {
        StringJoiner text = new StringJoiner("---\n", random.nextBoolean() ? "# head\n" : "# head\n---\n", "");
        documents.forEach(document -> text.add(block(document, "", random)));
        return text.toString().replace("\n", random.nextInt(5) == 0 ? "\r\n" : "\n");
    }

    /** @param layout chooses comments and brackets; null for none */
    private static String block(Object collection, String indent, @Nullable Random layout) {
        StringBuilder text = new StringBuilder();
        if (collection instanceof Map<?, ?> map) {
            map.forEach((name, value) -> text.append(item(indent, name + ":", value, layout)));
        } else {
            ((List<?>) collection).forEach(value -> text.append(item(indent, "-", value, layout)));
        }
        return text.toString();
    }

    private static String item(String indent, String start, Object value, @Nullable Random layout) {
        String end = layout != null && layout.nextInt(4) == 0 ? " # note\n" : "\n";
        // Parsers disagree on a symbol between brackets.
        boolean isFlow =
                layout != null && layout.nextInt(4) == 0 && !value.toString().contains(":symbol");
        return value instanceof String || isFlow
                ? indent + start + " " + flow(value) + end
                : indent + start + end + block(value, indent + "  ", layout);
    }

    private static String flow(Object value) {
        if (value instanceof Map<?, ?> map) {
            StringJoiner members = new StringJoiner(", ", "{", "}");
            map.forEach((name, member) -> members.add(name + ": " + flow(member)));
            return members.toString();
        }
        return value instanceof List<?> list
                ? list.stream().map(RandomFile::flow).toList().toString()
                : value.toString();
    }
}
