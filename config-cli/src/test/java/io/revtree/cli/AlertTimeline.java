package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Scrapes with the alerts that each must cause, which Prometheus' promtool checks against the rules of a page of the manual. */
final class AlertTimeline {

    /** The time for which each scrape is repeated; longer than the range and the delay of any rule. */
    private static final int MINUTES = 20;

    private static final Pattern SAMPLE = Pattern.compile("(?m)^(revtree_.*) (\\S+)$");

    private final List<Map<String, String>> scrapes = new ArrayList<>();
    private final List<Map<String, Object>> checks = new ArrayList<>();
    private final Set<String> fired = new HashSet<>();

    /** Adds a scrape, during which exactly the given alerts must fire. */
    void add(String scrape, String... alerts) {
        scrapes.add(SAMPLE.matcher(scrape)
                .results()
                .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2))));
        fired.addAll(List.of(alerts));
        checks.add(Map.<String, Object>of(
                "expr", "max by (alertname) (max_over_time(ALERTS{alertstate='firing'}[" + (MINUTES - 1) + "m]))",
                "eval_time", (scrapes.size() * MINUTES - 1) + "m",
                "exp_samples",
                        Stream.of(alerts)
                                .map(name -> Map.<String, Object>of("labels", "{alertname='" + name + "'}", "value", 1))
                                .toList()));
    }

    /** Checks the scrapes, and that each alert of the page was expected at least once. */
    void check(String page, Path folder) throws IOException, InterruptedException {
        assertThat(fired).containsExactlyInAnyOrderElementsOf(found("- alert: (\\w+)", page));
        Files.writeString(
                folder.resolve("rules.yaml"),
                "groups:\n" + String.join("", found("(?s)```yaml\ngroups:\n(.*?)```", page)));
        List<Map<String, String>> series = scrapes.stream()
                .flatMap(scrape -> scrape.keySet().stream())
                .distinct()
                .map(name -> Map.of("series", name, "values", values(name)))
                .toList();
        Map<String, Object> test =
                Map.<String, Object>of("interval", "1m", "input_series", series, "promql_expr_test", checks);
        Files.writeString(
                folder.resolve("test.json"),
                new Gson().toJson(Map.<String, Object>of("rule_files", List.of("rules.yaml"), "tests", List.of(test))));

        ProgramRun run = ProgramRun.of(folder, List.of("promtool", "test", "rules", "test.json"), Map.of());

        assertThat(run.code()).as("%s%s", run.out(), run.err()).isZero();
    }

    private String values(String series) {
        return scrapes.stream()
                .flatMap(scrape -> Collections.nCopies(MINUTES, scrape.getOrDefault(series, "stale")).stream())
                .collect(Collectors.joining(" "));
    }

    private static List<String> found(String pattern, String page) {
        return Pattern.compile(pattern)
                .matcher(page)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
