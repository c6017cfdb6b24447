package io.revtree.server;

import static io.revtree.server.GatewayTree.listener;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** Nested values in a browser: their lines, their differences and their conflicts. Each test has a listener of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PageNestedIT {

    private ServedNetwork gateway;
    private Browser browser;

    @BeforeAll
    void open() {
        gateway = GatewayTree.serve();
        browser = Browser.open(gateway.server);
    }

    @AfterAll
    void close() {
        if (browser != null) {
            browser.close();
        }
        gateway.close();
    }

    @Test
    void aCommitMarksItsLeafWhichIsPutBackAfterItsRouteHasMoved() throws IOException {
        commit("Anna", "Import", "shop", "/a web", "/b web", "/c web");
        String changed = commit("Ben", "Try the canary", "shop", "/a web", "/b canary", "/c web");
        commit("Carla", "Add a route", "shop", "/new api", "/a web", "/b canary", "/c web");
        browser.go(changed);

        assertThat(texts(".minus .code, .plus .code")).containsExactly("cluster: web", "cluster: canary");
        assertThat(texts(".touched .code")).last().isEqualTo("- #1 /b");
        assertThat(browser.violations()).isEmpty();
        browser.find(".plus button", "Undo").click();
        browser.commit();

        assertRoutes("shop", "/new api", "/a web", "/b web", "/c web");
    }

    @Test
    @Tag("full")
    void removedAddedAndMovedRoutesAreTakenBackOneByOne() {
        commit("Anna", "Import", "order", "/a one", "/b two", "/c three", "/d four", "/e five");
        browser.go(commit("Ben", "Tidy up", "order", "/e five", "/a one", "/c three", "/d four", "/x six"));

        assertThat(texts(".moved .code")).singleElement().asString().contains("/e", "moved from #4");
        for (String action : List.of("Take out", "Move back", "Bring back")) {
            browser.find("main button", action).click();
            browser.commit();
        }

        assertRoutes("order", "/a one", "/b two", "/c three", "/d four", "/e five");
        browser.find("main button", "Bring back").click();
        browser.find(".notice", "is back already");
    }

    @Test
    @Tag("full")
    void aRouteIsNotTakenOutWithTheLaterWorkOfOthers() {
        commit("Anna", "Import", "later", "/a web");
        String added = commit("Ben", "Add a route", "later", "/a web", "/b shop");
        commit("Carla", "Try the canary", "later", "/a web", "/b canary");
        browser.go(added);

        browser.find("main button", "Take out").click();

        browser.find(".notice", "A later commit has changed");
    }

    @Test
    @Tag("full")
    void aClearedFieldInARouteIsPutBack() {
        commit("Anna", "Import", "cleared", "/a web", "/b shop");
        browser.go(commit("Ben", "Clear", "cleared", "/a web", "/b "));

        browser.find(".minus button", "Undo").click();
        browser.commit();

        assertRoutes("cleared", "/a web", "/b shop");
    }

    @Test
    @Tag("full")
    void aLeafOfARouteThatIsGoneIsNotPutIntoAnother() {
        commit("Anna", "Import", "gone", "/a web", "/b web", "/c web");
        String changed = commit("Ben", "Try the canary", "gone", "/a web", "/b canary", "/c web");
        commit("Carla", "Remove the route", "gone", "/a web", "/c web");
        browser.go(changed);

        browser.find(".plus button", "Undo").click();

        browser.find(".notice", "was removed or replaced by a later commit");
    }

    @Test
    @Tag("full")
    void aLineNamesItsCommitOnlyWhereThatIsAnotherAndOffersTheEarlierValue() throws IOException {
        commit("Anna", "Import", "blamed", "/a web", "/b web");
        commit("Ben", "Try the canary", "blamed", "/a web", "/b <i>canary</i>");
        commit("Carla", "Add a route", "blamed", "/new api", "/a web", "/b <i>canary</i>");
        browser.go("/tree/listeners/blamed");

        assertThat(texts(".named .code")).containsExactly("filters:", "- #0 /new", "cluster: <i>canary</i>");
        assertThat(texts(".named .who b")).containsExactly("Anna", "Carla", "Ben");
        assertThat(texts(".type")).containsExactly("Router");
        assertThat(browser.violations()).isEmpty();
        browser.find(".named button[aria-label^='Undo'][aria-label$='cluster']").click();
        browser.commit();

        assertRoutes("blamed", "/new api", "/a web", "/b web");
    }

    @Test
    @Tag("full")
    void aLongListStartsFoldedAndKeepsItsFoldsInALiveUpdate() {
        String[] routes =
                IntStream.range(0, 300).mapToObj(i -> "/" + i + " web").toArray(String[]::new);
        commit("Anna", "Import", "long", routes);
        browser.go("/tree/listeners/long");
        assertThat(browser.all(".row")).hasSizeLessThan(50);
        browser.find(".gap", "275 more");
        browser.find(".fold", "prefix: /3, cluster: web").click();
        browser.find(".live.on");

        routes[3] = "/3 canary";
        commit("Ben", "Try the canary", "long", routes);

        assertThat(browser.find(".named", "Ben").getText())
                .contains("cluster:", "canary")
                .doesNotContain("prefix");
    }

    @Test
    void eachConflictOfANodeIsDecidedByItselfWithItsBaseAndItsAuthors() throws IOException {
        commit("Anna", "Import", "both", "/a web", "/b web", "/c web");
        ConfigBranch trial = gateway.root.branch("trial", "main");
        GatewayTree.commit(trial, "Ben", "Try the canary", "both", "/a canary", "/b web", "/c canary");
        commit("Carla", "Move to blue", "both", "/a blue", "/b web", "/c blue");
        openMerge("trial");

        List<WebElement> conflicts = browser.all(".conflict");
        assertThat(conflicts).hasSize(2);
        assertThat(conflicts.get(0).getText())
                .containsSubsequence("routes[0].cluster", "/a", "Before both changes: web")
                .containsSubsequence("Carla", "Move to blue", "blue", "Ben", "Try the canary", "canary");
        assertThat(browser.violations()).isEmpty();
        conflicts.get(0).findElement(By.cssSelector(".ours input")).click();
        conflicts.get(1).findElement(By.cssSelector(".theirs input")).click();
        browser.commit();

        assertRoutes("both", "/a blue", "/b web", "/c canary");
    }

    @Test
    @Tag("full")
    void aRemovalAgainstAnEditShowsTheEdit() {
        commit("Anna", "Import", "old", "/a web");
        GatewayTree.commit(gateway.root.branch("edit", "main"), "Ben", "Try the canary", "old", "/a canary");
        gateway.root
                .with(CommitOptions.standard().author("Carla").message("Shut down"))
                .remove("/listeners/old");
        openMerge("edit");

        assertThat(browser.find(".ours").getText()).contains("Carla", "Shut down", "Removed");
        assertThat(texts(".theirs .plus .code")).containsExactly("cluster: canary");
    }

    @Test
    @Tag("full")
    void anUnknownRevisionLeavesTheFormOfCompare() {
        browser.go("/compare?from=mian&to=main");

        assertThat(browser.find(".problem").getText()).contains("mian");
        assertThat(browser.find("[name=from][aria-invalid]").getDomProperty("value"))
                .isEqualTo("mian");
    }

    private String commit(String author, String reason, String name, String... routes) {
        return GatewayTree.commit(gateway.root, author, reason, name, routes);
    }

    private void openMerge(String branch) {
        browser.go("/branches?begins=" + branch);
        browser.find("button", "Merge into main").click();
        browser.find(".conflict");
    }

    private List<String> texts(String selector) {
        return browser.all(selector).stream()
                .map(element -> element.getText().replaceAll("\\s+", " "))
                .toList();
    }

    private void assertRoutes(String name, String... routes) {
        assertThat(gateway.root.refresh().get("/listeners/" + name).toByteString())
                .isEqualTo(listener(name, routes).toByteString());
    }
}
