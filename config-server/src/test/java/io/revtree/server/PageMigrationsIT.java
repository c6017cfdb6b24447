package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how the page shows a migration. */
class PageMigrationsIT {

    private final ServedNetwork network = SchemaWritesTest.withoutClasses();

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void aMigrationIsShownAsItsStepsAndCountsAndNotAsChangesOfNodes() throws IOException {
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices/olt-01");
            browser.find("main", "77");
            String steps =
                    "{\"drops\": [\"model\"], \"maps\": [{\"field\": \"Device.vlan\", \"from\": \"77\", \"to\": \"voice\"}]}";
            assertThat(SchemaWritesTest.migrate(network, "", steps).statusCode())
                    .isEqualTo(200);
            browser.find("main", "voice");

            browser.go("/commit/" + network.root.refresh().commit().id());
            assertThat(browser.find(".schema").getText()).contains("Device.vlan", "Device.model");
            assertThat(browser.find("main p.value").getText().lines())
                    .anyMatch(line -> line.matches(".*Device.vlan.*\\d.*"))
                    .anyMatch(line -> line.matches(".*Device.model.*\\d.*"));
            assertThat(browser.all(".changes li")).isEmpty();
            assertThat(browser.violations()).isEmpty();
        }
    }
}
