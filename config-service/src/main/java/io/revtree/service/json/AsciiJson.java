package io.revtree.service.json;

import com.google.gson.JsonElement;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** JSON in printable ASCII, for headers and lines of a log, which no text of a user may end or disguise. */
public final class AsciiJson {

    private static final Pattern OTHER = Pattern.compile("[^ -~]");

    private AsciiJson() {}

    /** Returns a value on one line, with escapes for all other characters. */
    public static String of(JsonElement value) {
        return OTHER.matcher(value.toString())
                .replaceAll(found ->
                        found.group().chars().mapToObj("\\\\u%04x"::formatted).collect(Collectors.joining()));
    }
}
