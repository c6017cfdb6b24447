package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.examples.access.Device;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The page behind a proxy that strips a prefix, of which the server knows nothing. */
class PagePrefixIT {

    @TempDir
    Path folder;

    @Test
    void allUrlsStayUnderThePrefix() throws IOException {
        try (ServedNetwork network =
                        new ServedNetwork(builder -> builder.tokens(new TokenFile(folder.resolve("tokens"))));
                PrefixProxy proxy = new PrefixProxy("/some/tree", network.server.uri());
                Browser browser = Browser.open(proxy.url())) {
            for (String key : List.of("..", "a/b")) {
                network.root.add("/devices", Device.newBuilder().setId(key).build());
            }
            browser.go("/login?" + network.server.loginUri("anna").getQuery());
            browser.find(".children a", "devices").click();
            for (String key : List.of("..", "a/b")) {
                browser.find("tbody a", key).click();
                browser.find("h1", key);
                browser.reload();
                browser.find("h1", key);
                browser.find(".crumbs a", "devices").click();
            }
            network.root.add("/devices", Device.newBuilder().setId("live").build());
            browser.find("tbody a", "live");

            browser.find("input[type=search]").sendKeys("olt-01", Keys.ENTER);
            browser.find("main a", "Edit").click();
            browser.fill("vlan", "9");
            browser.preview();
            browser.commit();
            browser.find("td .commit", "anna").click();
            browser.find("h1", "Set vlan");
            for (String place : List.of(
                    "/log", "/branches", "/compare", "/find?text=olt", "/tree/devices/olt-01", "/no/such/page")) {
                browser.go(place);
                assertThat(browser.all("a[href]:not(.skip, [href^='/some/tree/'])"))
                        .as(place)
                        .isEmpty();
            }
            browser.find("h1", "There is no such page");

            browser.find("button", "Log out").click();
            browser.find(".login");
            assertThat(browser.address()).isEqualTo("/");
            assertThat(proxy.strays()).isEmpty();
        }
    }
}
