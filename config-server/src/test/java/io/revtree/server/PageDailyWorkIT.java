package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Flow;
import io.revtree.examples.access.Port;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Branches, columns, searches, filters and removals on the page. The tests share a browser, and each changes nodes of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PageDailyWorkIT {

    private final ServedNetwork network = new ServedNetwork();
    private final ConfigRoot root = network.root;

    @SuppressWarnings("NullAway.Init")
    private Browser browser;

    @BeforeAll
    void open() {
        for (int i = 100; i < 220; i++) {
            root.add(
                    "/devices",
                    Device.newBuilder()
                            .setId("onu-" + i)
                            .setVlan(1100 - i)
                            .putLabels("serial", "SN" + i + "AF")
                            .build());
        }
        browser = Browser.open(network.server);
    }

    @AfterAll
    void close() {
        if (browser != null) {
            browser.close();
        }
        network.close();
    }

    private int vlan(String revision) {
        return root.at(revision).get("/devices/olt-01", Device.class).getVlan();
    }

    private List<String> texts(String selector) {
        return browser.all(selector).stream().map(WebElement::getText).toList();
    }

    @Test
    void aBranchIsCreatedChangedAndMergedWithoutAChangeOfMainBefore() throws IOException {
        for (int i = 10; i < 30; i++) {
            var _ = root.branch("old/" + i, "main");
        }
        browser.go("/tree/devices/olt-01");
        browser.press("b");
        browser.find(".switcher .empty", "There are more");
        browser.press("old/29");
        browser.find(".switcher li:only-child", "old/29");
        assertThat(browser.violations()).isEmpty();
        browser.press("x", Keys.ENTER);
        browser.find(".switcher button:focus", "Create branch old/29x from main")
                .click();
        browser.find(".branch-bar", "even with main");

        browser.find("main a", "Edit").click();
        browser.fill("vlan", "300");
        assertThat(browser.preview().getText()).contains("Commits to old/29x");
        browser.commit();
        browser.find(".toast", "Committed to old/29x");
        browser.find(".branch-bar", "1 ahead");
        assertThat(List.of(vlan("main"), vlan("old/29x"))).containsExactly(7, 300);
        assertThat(browser.all("main a, nav a"))
                .allMatch(link -> String.valueOf(link.getDomAttribute("href")).contains("branch=old%2F29x"));

        network.patch("/v1/tree/devices/olt-01?branch=old/29x", "{\"vlan\": 301}");
        browser.find(".branch-bar", "2 ahead");
        browser.find(".branch-bar a", "Merge into main").click();
        browser.commit();
        assertThat(vlan("main")).isEqualTo(301);
    }

    @Test
    @Tag("full")
    void aBranchThatDoesNotExistOffersNoChange() {
        browser.go("/tree/devices/olt-02?branch=mistyped");

        assertThat(browser.find("main").getText())
                .contains("There is no branch mistyped")
                .doesNotContain("Edit");
    }

    @Test
    @Tag("full")
    void theUrlKeepsNestedColumnsAndAnOrderOfAllPages() {
        browser.go("/tree/devices?key=onu-&column=vlan");
        browser.find("main button", "Columns").click();
        browser.find(".columns label", "labels.serial").click();
        browser.find(".columns button.main").click();
        browser.find("thead", "serial");
        browser.find("thead a", "vlan").click();
        browser.find("th[aria-sort=ascending]");

        assertThat(browser.address()).isEqualTo("/tree/devices?key=onu-&column=vlan&column=labels%2Fserial&sort=vlan");
        assertThat(texts("tbody tr:first-child > *")).containsExactly("onu-219", "881", "SN219AF");
        browser.find("main a", "Next").click();
        browser.find("tbody tr:first-child", "onu-119");
        assertThat(texts("tbody tr:last-child > *")).containsExactly("onu-100", "1000", "SN100AF");
    }

    @Test
    @Tag("full")
    void aSearchShowsItsFieldsCanBeStoppedAndGoesOnAfterItsBound() throws IOException {
        browser.go("/find?text=n150a");
        assertThat(browser.find(".matches li").getText()).contains("/devices/onu-150", "labels[\"serial\"]", "SN150AF");
        assertThat(browser.violations()).isEmpty();

        browser.hold("/v1/search");
        browser.press("/", "ONU-", Keys.ENTER);
        browser.find(".progress button", "Stop").click();
        browser.release();
        assertThat(browser.all(".matches li")).isEmpty();
        browser.find(".progress button", "Continue the search").click();
        browser.find("h1", "at least 100 nodes");
        browser.find(".progress.paused button", "Continue the search").click();
        browser.find("h1", "in 120 nodes");
    }

    @Test
    @Tag("full")
    void aRemovalCountsWhatGoesAndItsKeyLeadsBack() {
        root.add(
                "/devices",
                Device.newBuilder()
                        .setId("spare")
                        .addPorts(Port.newBuilder().setPortNo(1))
                        .addPorts(Port.newBuilder().setPortNo(2))
                        .addFlows(Flow.getDefaultInstance())
                        .build());
        browser.go("/tree/devices/spare");
        browser.find("main button.danger", "Remove").click();
        assertThat(browser.find("dialog:has(button.main.danger) .extent").getText())
                .contains("3 nodes", "ports (2)", "flows (1)");
        browser.commit();

        browser.go("/find?text=SPARE");
        browser.find(".matches .item", "/devices/spare").click();
        browser.find("button", "Bring it back");
    }

    @Test
    @Tag("full")
    void theHistoryIsFilteredByPathAndMessage() {
        for (String key : List.of("rack-1", "rack-2")) {
            root.with(CommitOptions.standard().message("Ticket 12"))
                    .add("/devices", Device.newBuilder().setId(key).build());
        }
        String id = root.refresh().commit().id().toString();
        browser.go("/log?message=ticket");
        assertThat(browser.all(".log > li")).hasSize(2);
        browser.find("input[name=path]").sendKeys("/devices/rack-2", Keys.ENTER);
        browser.find("h1", "rack-2");

        assertThat(browser.address()).isEqualTo("/log?path=%2Fdevices%2Frack-2&message=ticket");
        assertThat(texts(".log .id")).containsExactly(id.substring(0, 12));
    }
}
