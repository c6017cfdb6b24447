package io.revtree.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * A line of the table {@code access-requests.txt}, or one request that was drawn from it.
 *
 * @param method an HTTP method, or the name of a gRPC method
 * @param path empty for gRPC
 */
record RequestLine(Kind kind, String method, String path, List<Map.Entry<String, String>> parameters) {

    /** What a request may do; the table explains each. */
    enum Kind {
        READ,
        WRITE,
        ADMIN,
        FAIL
    }

    /** Returns an HTTP request that prepares another: a method, a path and parameters. */
    static RequestLine of(String text) {
        List<String> words = List.of(text.split(" ", -1));
        return new RequestLine(
                Kind.WRITE, words.get(0), words.get(1), parameters(words.subList(2, words.size()), Map.of()));
    }

    static List<RequestLine> table() {
        List<RequestLine> table = new ArrayList<>();
        Map<String, List<Map.Entry<String, String>>> lists = new HashMap<>();
        for (String line : text().lines().toList()) {
            List<String> words = List.of(line.split(" +", -1));
            if (line.startsWith("@")) {
                lists.put(words.get(0), parameters(words.subList(1, words.size()), lists));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                boolean isHttp = words.size() > 2 && words.get(2).startsWith("/");
                table.add(new RequestLine(
                        Kind.valueOf(words.get(0).toUpperCase(Locale.ROOT)),
                        words.get(1),
                        isHttp ? words.get(2) : "",
                        parameters(words.subList(isHttp ? 3 : 2, words.size()), lists)));
            }
        }
        return table;
    }

    private static List<Map.Entry<String, String>> parameters(
            List<String> words, Map<String, List<Map.Entry<String, String>>> lists) {
        List<Map.Entry<String, String>> parameters = new ArrayList<>();
        for (String word : words) {
            String[] parts = word.split("=", 2);
            parameters.addAll(
                    parts.length == 1
                            ? Objects.requireNonNull(lists.get(word), word)
                            : List.of(Map.entry(parts[0], parts[1])));
        }
        return parameters;
    }

    private static String text() {
        try (InputStream in = Objects.requireNonNull(RequestLine.class.getResourceAsStream("access-requests.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isGrpc() {
        return path.isEmpty();
    }

    /** Returns whether the route or method has a word in its name, in whatever case. */
    boolean names(String word) {
        return (method + path).toLowerCase(Locale.ROOT).contains(word);
    }

    /** Returns the number of the proposal that the request is about; empty if it has none. */
    String proposal() {
        return value("id", path.replaceFirst(".*/proposals/(\\d+).*|.*", "$1"));
    }

    /** Returns the first value of a parameter, or another text if there is none. */
    String value(String name, String otherwise) {
        return parameters.stream()
                .filter(each -> each.getKey().equals(name))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(otherwise);
    }

    @Override
    public String toString() {
        return method + " " + path + " " + parameters;
    }
}
