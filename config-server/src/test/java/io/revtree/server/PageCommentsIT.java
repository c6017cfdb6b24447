package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.service.root.RootService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** A review across teams on the page: the paths that wait, and the comments. */
class PageCommentsIT {
    private static final String DIFF = """
            --- olt-01.cfg
            +++ olt-01.cfg
            @@ -4,3 +4,3 @@
             interface uplink
            -    switchport access vlan 7
            +    switchport access vlan 300
                 description <core>, by way of the patch panel in rack 12""";

    private static final String FIELD = ".comments textarea";

    private final GuardedNetwork network;
    private final ConfigBranch branch;
    private final RootService service;

    PageCommentsIT(@TempDir Path folder) throws IOException {
        network = new GuardedNetwork(folder);
        network.enforce(AccessFile.open(Files.writeString(folder.resolve("access.yaml"), """
                rules:
                  - {who: "token:Ben", write: /**, approve: /devices/olt-01/**}
                  - {who: "token:Cleo", read: /**, approve: /devices/olt-02/**}
                  - {who: "token:Dora", read: /devices/olt-02/**, approve: /devices/olt-02/**}
                  - {who: "token:ci", read: /**, approve: /**}
                protect: [{branch: main, paths: /devices/**, required: "token:ci"}]
                """), network.root)
                .get());
        branch = network.root
                .branch("business", "main")
                .with(CommitOptions.standard().author("Anna").message("Move to the business VLAN"));
        branch.setField("/devices/olt-01", "vlan", 300);
        service = new RootService(network.root, false);
        service.as("Anna").proposals().propose("business", null, "Move to the business VLAN", null);
    }

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void noControlOfDirectionReordersText() throws IOException {
        String text = "a\u202eb\u2067c\u200fd";
        String shown = "a\\u202eb\\u2067c\\u200fd";
        branch.with(CommitOptions.standard().message(text)).setField("/devices/olt-01", "firmware_version", text);
        service.as("Cleo").proposals().comment(1, text, null);
        try (Browser ben = network.logIn("Ben", Role.WRITE, "/proposals/1")) {
            ben.find(".comments li", shown);
            assertThat(ben.find("main", shown).getText()).doesNotContainPattern("[\u202e\u2067\u200f]");

            service.as("Cleo").proposals().comment(1, "later " + text, null);
            ben.find(FIELD).sendKeys("typed " + text);
            ben.find(".comments button", "Comment").click();
            ben.find(".comments li", "typed " + shown);
            ben.find(".comments li", "later " + shown);
        }
        assertThat(service.as("Cleo").proposals().review(1, 0).comments())
                .anyMatch(comment -> comment.text().equals("typed " + text));
    }

    @Test
    @Tag("full")
    void webAddressesBecomeLinksAndTheTextStays() throws IOException {
        String text = """
                See https://wiki.example/VLAN_(business), (http://a.example/x?y=1&z=2). Or [this](https://b.example/)!
                <a href="https://c.example">ticket</a> https://d.example/\u202egpj.exe
                javascript:alert(1) ftp://e.example xhttps://f.example https://bank.example@evil.example https://.""";
        service.as("Cleo").proposals().comment(1, text, null);
        service.as("Anna").proposals().reject(1, "As agreed in https://g.example/7.");
        try (Browser ben = network.logIn("Ben", Role.WRITE, "/proposals/1")) {
            WebElement comment = ben.find(".comments pre");
            assertThat(comment.getText()).isEqualTo(text.replace("\u202e", "\\u202e"));
            assertThat(ben.all(".comments pre a, .reason a"))
                    .allMatch(link -> link.getText().equals(link.getDomAttribute("href")))
                    .allMatch(link -> "noopener noreferrer".equals(link.getDomAttribute("rel")))
                    .extracting(WebElement::getText)
                    .containsExactly(
                            "https://wiki.example/VLAN_(business)",
                            "http://a.example/x?y=1&z=2",
                            "https://b.example/",
                            "https://c.example",
                            "https://d.example/",
                            "https://g.example/7");
            comment.sendKeys(Keys.TAB);
            assertThat(ben.focused().getText()).startsWith("https://wiki.example");
            assertThat(ben.violations()).isEmpty();
            assertThat(ben.violationsInTheDark()).isEmpty();
        }
    }

    @Test
    void aTeamApprovesItsPartAndADiffStaysText() throws IOException {
        network.tokens.add("Cleo", Role.WRITE);
        service.as("Cleo").proposals().comment(1, "Please move olt-02 too.", null);
        branch.setField("/devices/olt-02", "vlan", 300);
        service.as("ci").proposals().comment(1, DIFF, null);
        try (Browser ben = network.logIn("Ben", Role.WRITE, "/proposals/1")) {
            ben.resize(1100, 940);
            ben.find(".unapproved li", "Waits for ci and 1 approval from Ben");
            ben.find("button.main", "Approve").click();
            ben.find(".verdict", "Needs more approvals");
            assertThat(ben.find(".unapproved li", "ci and 1 approval from Cleo").getText())
                    .contains("olt-02")
                    .doesNotContain("olt-01", "token:");
            assertThat(ben.all("main button.main")).isEmpty();
            assertThat(ben.find(".comments li", "on an earlier change").getText())
                    .contains("Cleo");
            assertThat(ben.find(".comments .fixed").getText()).isEqualTo(DIFF);

            PagePicturesIT.take(ben, "review.png");
            assertThat(ben.violations()).isEmpty();
            assertThat(ben.violationsInTheDark()).isEmpty();
            ben.usePhone();
            assertThat(
                            ben.run(
                                    "const {scrollWidth, clientWidth} = document.documentElement; return String(scrollWidth - clientWidth)"))
                    .isEqualTo("0");
        }
    }

    @Test
    @Tag("full")
    void teamsThatReadOnlyTheirPartsTalkInSharedComments() throws IOException {
        branch.setField("/devices/olt-02", "vlan", 300);
        try (Browser ben = network.logIn("Ben", Role.WRITE, "/proposals/1")) {
            ben.find(".comments [type=checkbox]").click();
            ben.find(FIELD).sendKeys("Any objections?");
            ben.find(".comments button").click();
            ben.find(".comments li", "shared");
            ben.find(FIELD).sendKeys("olt-01 is fragile");
            ben.find(".comments button").click();
            ben.find(".comments li", "fragile");
        }
        try (Browser dora = network.logIn("Dora", Role.WRITE, "/proposals/1")) {
            assertThat(dora.find(".comments", "1 comment that you may not read").getText())
                    .contains("Any objections?", "everybody who sees the proposal will see it")
                    .doesNotContain("fragile", "Share with");
            dora.find(FIELD).sendKeys("None here.");
            dora.find(".comments button").click();
            assertThat(dora.find(".comments li", "None here.").getText()).contains("shared");
            assertThat(dora.violations()).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void anApproverWithdrawsItsApproval() throws IOException {
        try (Browser ben = network.logIn("Ben", Role.WRITE, "/proposals/1")) {
            ben.find("button.main", "Approve").click();
            ben.find(".verdict button", "Withdraw approval").click();
            ben.find("dialog button", "Withdraw").click();

            ben.find(".verdict button.main", "Approve");
            assertThat(ben.all(".approvals li")).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void aHalfTypedCommentSurvivesUpdatesAReloadAndARefusal() throws IOException {
        try (Browser ben = network.logIn("Ben", Role.WRITE, "/proposals/1")) {
            ben.find(FIELD).sendKeys("Not Friday", Keys.HOME, Keys.RIGHT, Keys.RIGHT, Keys.RIGHT);
            service.as("Cleo").proposals().comment(1, "When?", null);
            ben.find(".comments li", "When?");
            ben.press(" before");
            ben.reload();
            assertThat(ben.find(FIELD).getDomProperty("value")).isEqualTo("Not before Friday");

            ben.hold("/comments?");
            ben.find(".comments button").click();
            ben.awaitHeld();
            branch.setField("/devices/olt-01", "vlan", 310);
            ben.release();
            ben.find(".comments .problem", "has just changed");
            ben.find(".review .after", "310");
            ben.find(".comments button").click();
            ben.find(".comments li", "Not before Friday");
            assertThat(ben.find(FIELD).getDomProperty("value")).isEmpty();
        }
    }
}
