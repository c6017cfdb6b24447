package consumers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.datastax.oss.driver.api.core.CqlSession;
import consumers.inventory.Device;
import consumers.inventory.Inventory;
import io.revtree.ConfigRoot;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;

class TreeBesideCassandraTest {

    @SpringBootApplication(proxyBeanMethods = false)
    static class Application {

        @Bean
        KvStore store(@Value("${tree}") String url) {
            return KvStores.open(url);
        }

        @Bean
        ConfigRoot root(KvStore store) {
            return ConfigRoot.open(store, Inventory.getDefaultInstance());
        }
    }

    @Test
    void anApplicationHasItsTreeOnDiskAndItsDataInCassandra(@TempDir Path folder) {
        URI cassandra = URI.create(System.getProperty("cassandra").replace("{tree}", "none"));
        String[] login = cassandra.getUserInfo().split(":");
        try (var context = new SpringApplicationBuilder(Application.class)
                .properties(
                        "tree=rocksdb:" + folder.resolve("tree"),
                        "spring.cassandra.contact-points=" + cassandra.getHost() + ":" + cassandra.getPort(),
                        "spring.cassandra.local-datacenter=datacenter1",
                        "spring.cassandra.username=" + login[0],
                        "spring.cassandra.password=" + login[1])
                .run()) {
            ConfigRoot root = context.getBean(ConfigRoot.class);
            root.add(
                    "/devices",
                    Device.newBuilder().setId("olt-01").setSite("Faro").build());
            assertEquals("Faro", root.get("/devices/olt-01", Device.class).getSite());
            assertEquals(
                    "datacenter1",
                    context.getBean(CqlSession.class)
                            .execute("SELECT data_center FROM system.local")
                            .one()
                            .getString(0));
        }
    }
}
