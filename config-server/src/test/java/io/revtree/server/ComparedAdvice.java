package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.server.TwinClient.Answer;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The advice in the answers that {@link AccessPropertyTest} has compared. Equal answers prove nothing about advice unless they have some. */
final class ComparedAdvice {

    private static final Pattern ADVICE =
            Pattern.compile("\\{\"code\":\"([a-z-]+)\",\"place\":(\"(\\\\.|[^\"\\\\])*+\"|[^}\"])*+}");

    /** The passwords that the caller may reveal, and all sealed ones. The others have the marker. */
    private static final Pattern SECRET = Pattern.compile("secret\\d|revtree:sealed");

    private static final Pattern PATH = Pattern.compile("(?<=[ \"])/([^ \";:,]|,(?! ))*");

    private static final int CODES_MIN = 3;

    private enum Occasion {
        WRITE,
        DRY_RUN,
        REFUSAL,
        REVIEW
    }

    private final Map<Occasion, Set<String>> codes = new EnumMap<>(Occasion.class);

    /** Checks that no advice names a hidden node, even one that both trees have, or quotes a secret, even one that may be revealed. */
    static void check(Answer answer, RandomRules rules) {
        ADVICE.matcher(answer.text()).results().map(MatchResult::group).forEach(advice -> {
            assertThat(advice).doesNotContainPattern(SECRET);
            assertThat(PATH.matcher(advice).results().map(MatchResult::group).filter(EstateTree.NODES::contains))
                    .as("the nodes in %s", advice)
                    .allMatch(path -> isVisible(path, rules));
        });
    }

    /** The keys on the way to a readable node are visible too. */
    private static boolean isVisible(String path, RandomRules rules) {
        return EstateTree.NODES.stream().anyMatch(node -> EstateTree.isWithin(node, path) && rules.mayRead(node));
    }

    /** Returns whether a line of the table is there to provoke advice. */
    static boolean isSoughtBy(RequestLine line) {
        return line.parameters().stream().anyMatch(each -> each.getValue().matches("\\$codes|.*\\$outdated.*"));
    }

    void add(Answer answer) {
        ADVICE.matcher(answer.text())
                .results()
                .forEach(found -> codes.computeIfAbsent(occasion(answer), _ -> new TreeSet<>())
                        .add(found.group(1)));
    }

    private static Occasion occasion(Answer answer) {
        if (!answer.isSuccess()) {
            return Occasion.REFUSAL;
        } else if (answer.text().contains("\"merge_base\":")) {
            return Occasion.REVIEW;
        }
        return answer.text().toLowerCase(Locale.ROOT).contains("\"outcome\":\"previewed\"")
                ? Occasion.DRY_RUN
                : Occasion.WRITE;
    }

    /** Returns whether writes, dry runs, refusals by {@code fail_on} and reviews have each had several codes. */
    boolean isVaried() {
        return Stream.of(Occasion.values())
                .allMatch(each -> codes.getOrDefault(each, Set.of()).size() >= CODES_MIN);
    }

    @Override
    public String toString() {
        return codes.toString();
    }
}
