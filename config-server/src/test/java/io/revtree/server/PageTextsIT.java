package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.examples.access.Device;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WebElement;

/** Texts of several lines, and differences that are hard to see. */
class PageTextsIT {

    private static final String DEVICE = "/devices/olt-01";
    private static final String SCRIPT = IntStream.rangeClosed(1, 64)
            .mapToObj(i -> "  handle:logInfo(\"<b>step</b> " + i + " of the request\")\n")
            .collect(Collectors.joining());

    private final ServedNetwork network = new ServedNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    /** Commits a text as a field and as a nested value, and returns the URL of the commit. */
    private String commit(String text) {
        Device _ = network.root.edit(
                DEVICE,
                Device.class,
                device -> device.toBuilder()
                        .setModel(text)
                        .putLabels("code", text)
                        .build());
        return "/commit/" + network.root.head().commit().id();
    }

    @Test
    void aScriptHasRealLinesAtFullWidthAndDiffersByLine() throws IOException {
        commit(SCRIPT);
        String edited = SCRIPT.replace(" 2 of", " two of").replace(" 63 of", " last of");
        try (Browser browser = Browser.open(network.server)) {
            browser.go(commit(edited));
            assertThat(browser.all(".plus ins")).map(WebElement::getText).containsExactly("two", "last", "two", "last");
            assertThat(browser.find("main").getText())
                    .contains("<b>step</b> 5 of")
                    .doesNotContain("\\n", " 30 of");
            assertThat(browser.violations()).isEmpty();
            browser.find(".gap", "54 unchanged lines").click();
            browser.find(".same", " 30 of");

            browser.go("/tree" + DEVICE);
            assertThat(browser.all(".text .code")).hasSize(2).allSatisfy(text -> {
                assertThat(text.getText().lines()).hasSize(64);
                assertThat(text.getRect().getWidth()).isGreaterThan(900);
            });

            browser.go(commit(edited.stripTrailing().replaceFirst("\n", "\r\n")));
            assertThat(browser.find("main").getText()).contains("no line break at the end", "\\r");
        }
    }

    @Test
    @Tag("full")
    void theRunsOfRandomListsRebuildBothAndKeepAsMuchAsPossible() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/log");
            assertThat(browser.run("""
                    const {runsOf} = await import('/page/data/runs.js');
                    let seed = 1;
                    const random = (bound) => (seed = (seed * 48271) % 2147483647) % bound;
                    const text = () => Array.from({length: random(9)}, () => 'abc'[random(3)]).join('');
                    const common = (a, b) => !a || !b ? 0 : a[0] === b[0] ? 1 + common(a.slice(1), b.slice(1))
                        : Math.max(common(a.slice(1), b), common(a, b.slice(1)));
                    const joined = (runs, side) => runs.flatMap((run) => run[side]).join('');
                    return Array.from({length: 1000}, () => [text(), text()]).filter(([a, b]) => {
                      const runs = runsOf([...a], [...b]);
                      const same = runs.filter((run) => run.isSame);
                      return joined(runs, 'before') !== a || joined(runs, 'after') !== b
                          || joined(same, 'before') !== joined(same, 'after') || joined(same, 'after').length !== common(a, b);
                    });""")).isEqualTo("[]");
        }
    }

    @Test
    @Tag("full")
    void textsThatLookAlikeAreQuotedAndSigned() {
        commit("pon-1");
        try (Browser browser = Browser.open(network.server)) {
            browser.go(commit("pon-1 "));
            assertThat(browser.find("td.after").getText()).isEqualTo("\"pon-1 \"");
            assertThat(browser.run("""
                    return [...document.querySelectorAll('.before, .after')]
                        .map((cell) => getComputedStyle(cell, '::before').content);""")).isEqualTo("[\"−\", \"+\"]");

            commit("pon-" + Character.toString(0x200b) + "1");
            browser.go("/log");
            assertThat(browser.find(".steps ins").getText()).isEqualTo("\"pon-\\u200b1\"");
        }
    }
}
