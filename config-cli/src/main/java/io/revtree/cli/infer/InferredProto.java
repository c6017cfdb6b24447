package io.revtree.cli.infer;

import io.revtree.cli.infer.InferredMessage.InferredField;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The .proto text of inferred messages. Each message follows its first user, and has the shortest name that tells it from the others. */
final class InferredProto {
    private final InferredMessage root;

    /** The messages below the root in the order of the text, each with its possible names from the shortest to the longest. */
    private final Map<InferredMessage, List<String>> candidates = new LinkedHashMap<>();

    private final Map<InferredMessage, String> names = new HashMap<>();
    private final Set<String> taken = new HashSet<>(Set.of("root"));

    InferredProto(InferredMessage root) {
        this.root = root;
        collect(root);
        Map<String, Long> claims = candidates.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        // The outermost messages choose first, and need not yield to inner ones.
        candidates.entrySet().stream()
                .sorted(Comparator.comparingInt(
                        entry -> entry.getKey().places.get(0).names().size()))
                .forEach(entry -> {
                    List<String> own = entry.getValue();
                    boolean isOuter = entry.getKey().places.get(0).names().size() <= 2;
                    String name = own.stream()
                            .filter(each -> !taken.contains(InferredNames.folded(each))
                                    && (isOuter || claims.getOrDefault(each, 0L) == 1))
                            .findFirst()
                            .orElse(own.get(Math.max(0, own.size() - 2)));
                    names.put(
                            entry.getKey(),
                            InferredNames.numbered(name, "", each -> taken.add(InferredNames.folded(each))));
                });
    }

    private void collect(InferredMessage message) {
        for (InferredField field : message.fields) {
            if (field.type().text().startsWith("map<")) {
                taken.add(InferredNames.folded(field.name() + "Entry"));
            }
            InferredMessage inner = field.type().message();
            if (inner != null && !candidates.containsKey(inner)) {
                candidates.put(inner, candidates(inner));
                collect(inner);
            }
        }
    }

    private static List<String> candidates(InferredMessage message) {
        String name = commonWords(message, 0);
        if (name.isEmpty()) {
            name = message.fields.size() == 2
                    ? InferredNames.snake(message.fields.get(0).name() + "_"
                            + message.fields.get(1).name())
                    : message.places.get(0).name();
        }
        List<String> longer = new ArrayList<>(List.of(name));
        List<String> path = message.places.get(0).names();
        for (int up = 1; up < path.size(); up++) {
            String common = commonWords(message, up);
            String outer = common.isEmpty() ? path.get(path.size() - 1 - up) : common;
            name = outer + "_" + name.replaceFirst("^" + InferredNames.lastWord(outer) + "_", "");
            longer.add(name);
        }
        return longer.stream()
                .map(InferredNames::snake)
                .map(InferredNames::pascal)
                .distinct()
                .toList();
    }

    /** Returns the words that most places of a message have in the name some levels above them. */
    private static String commonWords(InferredMessage message, int up) {
        List<List<String>> words = message.places.stream()
                .map(DataPlace::names)
                .map(path -> InferredNames.words(path.get(Math.max(0, path.size() - 1 - up))))
                .toList();
        Map<String, Long> uses = words.stream()
                .flatMap(name -> name.stream().distinct())
                .collect(Collectors.groupingBy(word -> word, Collectors.counting()));
        return words.stream()
                .map(name -> name.stream()
                        .filter(word -> 3 * uses.getOrDefault(word, 0L) >= 2L * words.size())
                        .collect(Collectors.joining("_")))
                .max(Comparator.comparingInt(String::length))
                .orElseThrow();
    }

    String text(boolean needsPlainSpelling) {
        StringBuilder body = new StringBuilder("""

                message Root {
                  // Merge changes to one list by element.
                  option (revtree.deep_merge) = true;

                """);
        appendFields(root, body);
        for (InferredMessage message : candidates.keySet()) {
            body.append("\nmessage ").append(names.get(message)).append(" {\n");
            appendFields(message, body);
        }
        return """
                // Inferred by revtree infer. Check the types, keys and secrets before the first import.
                syntax = "proto3";

                package config;

                """
                + (body.indexOf("google.protobuf.") < 0 ? "" : "import \"google/protobuf/struct.proto\";\n")
                + "import \"revtree/options.proto\";\nimport \"revtree/rules.proto\";\n"
                + (needsPlainSpelling
                        ? "\n// Export json_name as the name, and integers without quotes. Read yes and no as bools.\noption (revtree.plain_spelling) = true;\n"
                        : "")
                + body;
    }

    private void appendFields(InferredMessage message, StringBuilder text) {
        int number = 0;
        for (InferredField field : message.fields) {
            String type = field.type()
                    .text()
                    .replace("%s", names.getOrDefault(field.type().message(), ""));
            String options = field.options().isEmpty() ? "" : " [" + String.join(", ", field.options()) + "]";
            text.append("  " + type + " " + field.name() + " = " + ++number + options + ";\n");
        }
        text.append("}\n");
    }
}
