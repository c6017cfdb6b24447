package io.revtree.server.http;

import io.revtree.FaultKind;
import io.revtree.PageRequest;
import io.revtree.service.FirstChanges;
import io.revtree.service.bind.Adapter;
import io.revtree.service.bind.Member;
import io.revtree.service.request.TimeText;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Parameters in the query of a URL. A parameter that no resource has asked for is refused, so that a misspelt
 * {@code dry_run} makes no commit. Not thread-safe.
 */
public final class Parameters {

    private static final int ITEMS = 100;
    private static final int ITEMS_MAX = 1_000;

    private final Map<String, List<String>> values = new LinkedHashMap<>();
    private final Set<String> known = new TreeSet<>();

    private Parameters() {}

    /**
     * Parses a query.
     *
     * @param query what follows the question mark, percent-encoded; null if there is none
     * @throws HttpFault if an escape is malformed
     */
    public static Parameters parse(@Nullable String query) {
        Parameters parsed = new Parameters();
        if (query == null || query.isEmpty()) {
            return parsed;
        }
        for (String part : query.split("&", -1)) {
            int equals = part.indexOf('=');
            String name = decode(equals < 0 ? part : part.substring(0, equals));
            String value = equals < 0 ? "" : decode(part.substring(equals + 1));
            parsed.values.computeIfAbsent(name, any -> new ArrayList<>()).add(value);
        }
        return parsed;
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new HttpFault(400, FaultKind.INVALID, "the query has a malformed escape: " + e.getMessage(), e);
        }
    }

    /** Returns all values of a parameter. */
    public List<String> all(String name) {
        known.add(name);
        return values.getOrDefault(name, List.of());
    }

    /** Returns the first value of a parameter, or an empty text, without making it one that the resource knows. */
    String peek(String name) {
        return values.getOrDefault(name, List.of("")).get(0);
    }

    /** Returns the value of a parameter; null if it is not given. */
    public @Nullable String text(String name) {
        List<String> given = all(name);
        if (given.size() > 1) {
            throw HttpFault.badRequest("the parameter " + name + " is given twice");
        }
        return given.isEmpty() ? null : given.get(0);
    }

    /** Returns the value of a parameter that must be given. */
    public String required(String name) {
        String value = text(name);
        if (value == null || value.isEmpty()) {
            throw HttpFault.badRequest("the parameter " + name + " is missing");
        }
        return value;
    }

    /** Returns whether a parameter is {@code true}, or given without a value. */
    public boolean flag(String name) {
        String value = text(name);
        if (value == null || value.equals("false")) {
            return false;
        }
        if (value.isEmpty() || value.equals("true")) {
            return true;
        }
        throw HttpFault.badRequest("the parameter " + name + " is true or false, not " + value);
    }

    /** Returns the number that a parameter gives, or else a default. */
    public int number(String name, int otherwise, int min, int max) {
        String value = text(name);
        if (value == null) {
            return otherwise;
        }
        try {
            int number = Integer.parseInt(value);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw new HttpFault(400, FaultKind.INVALID, "the parameter " + name + " is not a number: " + value, e);
        }
        throw HttpFault.badRequest("the parameter " + name + " is " + min + " to " + max + ", not " + value);
    }

    /** Returns the time that a parameter gives, such as {@code 10m}; null if it is not given. */
    public @Nullable Duration duration(String name) {
        String value = text(name);
        try {
            return value == null ? null : TimeText.duration(value);
        } catch (NumberFormatException e) {
            throw new HttpFault(
                    400,
                    FaultKind.INVALID,
                    "the parameter " + name + " is a time such as 90s, 10m or 2h, not '" + value + "'",
                    e);
        }
    }

    /** Returns the levels of children that {@code depth} asks for: 0 by default, -1 for {@code all}. */
    public int depth() {
        return "all".equals(text("depth")) ? -1 : number("depth", 0, -1, Integer.MAX_VALUE);
    }

    /** Returns how many items a page has. */
    public int limit() {
        return number("limit", ITEMS, 1, ITEMS_MAX);
    }

    /** Returns the page of a container that {@code after}, {@code limit} and {@code begins} ask for. */
    public PageRequest page() {
        return new PageRequest(text("after"), limit(), Objects.requireNonNullElse(text("begins"), ""));
    }

    /** Returns how many changes an answer shows: as many as {@code changes} says, which can be {@code all}. */
    public int changesMax() {
        return "all".equals(text("changes"))
                ? Integer.MAX_VALUE
                : number("changes", FirstChanges.STANDARD_MAX, 0, Integer.MAX_VALUE);
    }

    /** Returns the value of a component of a request. */
    public @Nullable Object value(Member member) {
        String name = member.name();
        Class<?> type = member.raw();
        if (type == List.class) {
            return all(name);
        }
        String text = member.has(Adapter.REQUIRED) ? required(name) : text(name);
        if (member.has(Adapter.PAGE_LIMIT)) {
            return limit();
        } else if (member.has(Adapter.CHANGE_LIMIT)) {
            return changesMax();
        } else if (type == boolean.class) {
            return flag(name);
        } else if (type == int.class) {
            return number(name, member.defaultNumber(), 0, Integer.MAX_VALUE);
        } else if (type == long.class) {
            if (text != null && !text.matches("\\d{1,18}")) {
                throw HttpFault.badRequest("the parameter " + name + " is a whole number, not " + text);
            }
            return text == null ? member.defaultNumber() : Long.parseLong(text);
        } else if (type == Duration.class) {
            return duration(name);
        }
        return text == null ? member.otherwise() : member.parse(type, text);
    }

    /**
     * Refuses parameters that nobody has asked for.
     *
     * @throws HttpFault if there is one; it names those that exist
     */
    public void refuseOthers() {
        for (String name : values.keySet()) {
            if (!known.contains(name)) {
                throw HttpFault.badRequest("there is no parameter " + name + " here"
                        + (known.isEmpty() ? "" : "; there are " + String.join(", ", known)));
            }
        }
    }
}
