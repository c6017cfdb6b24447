package io.revtree.cli.draft;

import io.revtree.cli.draft.InferredMessage.InferredField;
import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.InferredNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The names of inferred messages. Each has the shortest one that tells it from the others. */
final class MessageNames {

    /** The messages in the order of the text, each with its possible names from the shortest to the longest. */
    private final Map<InferredMessage, List<String>> candidates = new LinkedHashMap<>();

    private final Map<InferredMessage, String> names = new HashMap<>();
    private final Set<String> taken;

    /** Names the messages below some fields, and adds the names to those that are taken, which are {@linkplain InferredNames#folded folded}. */
    MessageNames(List<InferredField> fields, Set<String> taken) {
        this.taken = taken;
        collect(fields);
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

    private void collect(List<InferredField> fields) {
        for (InferredField field : fields) {
            if (field.type().isMap()) {
                taken.add(InferredNames.folded(field.name() + "Entry"));
            }
            InferredMessage inner = field.type().message();
            if (inner != null && !candidates.containsKey(inner)) {
                candidates.put(inner, candidates(inner));
                collect(inner.fields);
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

    /** Returns the messages, each behind its first user. */
    Set<InferredMessage> messages() {
        return candidates.keySet();
    }

    String of(InferredMessage message) {
        return Objects.requireNonNull(names.get(message));
    }
}
