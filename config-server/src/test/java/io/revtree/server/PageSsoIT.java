package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The login of the page at an issuer on another site, behind a proxy that strips a prefix. */
class PageSsoIT {

    @Test
    void theButtonOfAnIssuerLeadsBackToTheSamePlace() throws IOException {
        try (NetworkWithIssuer sso = new NetworkWithIssuer(builder -> builder);
                PrefixProxy proxy = new PrefixProxy("/some/tree", sso.network.server.uri());
                Browser browser = Browser.open(proxy.url())) {
            sso.issuer.deny();
            browser.go("/tree/devices/olt-01?at=main");
            browser.find("button.issuer", "Log in with corp").click();
            browser.find(".login .problem", "The identity provider declined the login.");
            browser.find("button.issuer");
            assertThat(browser.violations()).isEmpty();

            sso.issuer.logIn("anna", "netops");
            sso.issuer.showLink();
            browser.find("button.issuer").click();
            browser.find("a.continue").click();

            browser.find("h1", "olt-01");
            assertThat(browser.address()).isEqualTo("/tree/devices/olt-01?at=main");
            browser.find("button", "Log out").click();
            browser.find("button.issuer");
            assertThat(proxy.strays()).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void aSecondLoginAtTheIssuerKeepsTheInput() throws IOException {
        try (NetworkWithIssuer sso = new NetworkWithIssuer(builder -> builder);
                Browser browser = Browser.open(sso.network.server)) {
            sso.issuer.logIn("anna", "netops");
            browser.go("/tree/devices/olt-01?edit=1");
            browser.find("button.issuer").click();
            browser.fill("vlan", "12");
            browser.hold("dry_run");
            browser.find("form.fields button.main").click();
            browser.awaitHeld();
            browser.deleteCookies();
            browser.release();

            browser.find("dialog button.issuer").click();

            browser.find("dialog .after", "12");
            browser.commit();
        }
    }
}
