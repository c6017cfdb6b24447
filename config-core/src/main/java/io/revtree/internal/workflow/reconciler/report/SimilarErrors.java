package io.revtree.internal.workflow.reconciler.report;

import io.revtree.ConfigPath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The grouping of targets whose errors differ only in the names and addresses of their devices. The cost is linear in the texts. */
final class SimilarErrors {

    private static final String MASK = "\0";

    /** The addresses of devices. To keep the cost linear, a match begins only where a word begins, and repetitions are bounded. */
    private static final Pattern ADDRESS = Pattern.compile("(?<![\\w.-])(?:"
            + "\\d{1,3}(?:\\.\\d{1,3}){3}" // IPv4
            + "|(?:\\p{XDigit}{0,4}:){2,7}\\p{XDigit}{1,4}(?!\\w)]?" // IPv6, MAC, or the time of day
            + "|(?<=://|@|to host |resolve host: |resolve hostname |lookup |UnknownHostException: )[\\w.-]++"
            + "|[a-z][a-z\\d.-]*+(?=:\\d{2}|/\\d{1,3}\\.\\d)" // a host before its port or its address
            + "|[a-z]++[\\d-][a-z\\d-]*+(?:\\.[a-z\\d-]++){2,8}" // a host such as sw1.example.com
            + ")(?::\\d++)?");

    /** A masked name with the domain and the port that follow it. */
    private static final Pattern MASKED_HOST = Pattern.compile(MASK + "++(?:(?:\\.[a-z\\d-]++){2,8})?(?::\\d++)?");

    private SimilarErrors() {}

    /** Returns the paths of each group, in the order of the given errors by path. */
    static Collection<List<String>> group(Map<String, String> errors) {
        Map<String, String> withoutAddresses = new HashMap<>();
        Map<String, List<String>> forms = new LinkedHashMap<>();
        Map<String, Integer> counts = new HashMap<>();
        errors.forEach((path, error) -> {
            String plain = withoutAddresses.computeIfAbsent(
                    error, text -> ADDRESS.matcher(text).replaceAll(MASK));
            List<String> own = forms(plain, path);
            own.forEach(form -> counts.merge(form, 1, Integer::sum));
            forms.put(path, own);
        });

        // The most common form wins, since "VLAN 1" does not name the device with the key 1.
        Map<String, List<String>> groups = new LinkedHashMap<>();
        forms.forEach((path, own) -> groups.computeIfAbsent(
                        Collections.max(own, Comparator.comparing(form -> counts.getOrDefault(form, 0))),
                        form -> new ArrayList<>())
                .add(path));
        return groups.values();
    }

    /** Returns up to three forms of an error: with all segments of its path masked, with only the last one masked, and with none.  */
    private static List<String> forms(String plain, String path) {
        List<String> segments = ConfigPath.parse(path).segments();
        List<String> last = segments.subList(Math.max(0, segments.size() - 1), segments.size());
        return Stream.of(withoutKeys(plain, path, segments), withoutKeys(plain, path, last), plain)
                .distinct()
                .toList();
    }

    /** Longer keys go first, since the key of a host often contains that of its site. */
    private static String withoutKeys(String error, String path, List<String> segments) {
        List<String> keys = segments.stream()
                .flatMap(segment -> Stream.of(segment.split(",", -1)))
                .map(part -> ConfigPath.decode(part, path))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        String text = withoutWord(error, path);
        for (String key : keys) {
            text = withoutWord(text, key);
        }
        return MASKED_HOST.matcher(text).replaceAll(MASK);
    }

    /** Masks a word. The exit code of a driver stays, even if it equals the key of the target. */
    private static String withoutWord(String text, String word) {
        return word.isEmpty() || !text.toLowerCase(Locale.ROOT).contains(word.toLowerCase(Locale.ROOT))
                ? text
                : text.replaceAll("(?i)(?<!\\p{Alnum}|^exit code )" + Pattern.quote(word) + "(?!\\p{Alnum})", MASK);
    }
}
