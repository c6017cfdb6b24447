package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigBranch;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** More visible windows than a browser has connections to one server over HTTP/1.1. */
class PageWindowsIT {

    @Test
    void sevenWindowsLoadAndFollowTheirBranches() {
        try (ServedNetwork network = new ServedNetwork();
                Browser browser = Browser.open(network.server)) {
            Map<String, ConfigBranch> windows = new LinkedHashMap<>();
            for (int i = 0; i < 7; i++) {
                ConfigBranch branch = network.root.branch("b" + i, "main");
                windows.put(browser.openWindow("/tree/devices?branch=b" + i), branch);
            }

            windows.values().forEach(branch -> branch.remove("/devices/olt-02"));

            for (String window : windows.keySet()) {
                browser.switchTo(window);
                assertThat(browser.run("return document.visibilityState")).isEqualTo("visible");
                browser.awaitGone(".item[href*=olt-02]");
            }
        }
    }
}
