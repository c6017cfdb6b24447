package consumers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.datastax.oss.driver.api.core.CqlSession;
import consumers.inventory.Device;
import consumers.inventory.Inventory;
import io.revtree.ConfigRoot;
import java.net.URI;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** An application that has a tree, and its own data in Cassandra. */
class TreeInBootTest {

    @EnableAutoConfiguration
    static class Application {}

    static String[] urls() {
        return System.getProperty("urls").split(" ");
    }

    private static ConfigurableApplicationContext start(String url) {
        URI cassandra = URI.create(System.getProperty("cassandra").replace("{tree}", "none"));
        String[] login = cassandra.getUserInfo().split(":");
        return new SpringApplicationBuilder(Application.class)
                .properties(
                        "revtree.url=" + url.replace("{tree}", "boot-" + UUID.randomUUID()),
                        "revtree.root-type=" + Inventory.class.getName(),
                        "spring.cassandra.contact-points=" + cassandra.getHost() + ":" + cassandra.getPort(),
                        "spring.cassandra.local-datacenter=datacenter1",
                        "spring.cassandra.username=" + login[0],
                        "spring.cassandra.password=" + login[1])
                .run();
    }

    @ParameterizedTest
    @MethodSource("urls")
    void theStarterOpensATreeInEachStore(String url) {
        try (var context = start(url)) {
            ConfigRoot root = context.getBean(ConfigRoot.class);
            root.add(
                    "/devices",
                    Device.newBuilder().setId("olt-01").setSite("Faro").build());
            assertEquals("Faro", root.get("/devices/olt-01", Device.class).getSite());
        }
    }

    @Test
    void theApplicationReachesItsOwnCassandra() {
        try (var context = start("memory:")) {
            assertEquals(
                    "datacenter1",
                    context.getBean(CqlSession.class)
                            .execute("SELECT data_center FROM system.local")
                            .one()
                            .getString(0));
        }
    }
}
