package consumers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import consumers.inventory.Device;
import consumers.inventory.Inventory;
import io.revtree.ConfigRoot;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;

class TreeInBootTest {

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
    void aTreeInRedisIsABean() {
        for (String client : new String[] {"jedis", "lettuce"}) {
            String tree = System.getProperty("redis").replace("{tree}", "boot-" + UUID.randomUUID());
            try (var context = new SpringApplicationBuilder(Application.class)
                    .properties("tree=" + tree + "?client=" + client)
                    .run()) {
                ConfigRoot root = context.getBean(ConfigRoot.class);
                root.add(
                        "/devices",
                        Device.newBuilder().setId("olt-01").setSite("Faro").build());
                assertEquals("Faro", root.get("/devices/olt-01", Device.class).getSite());
            }
        }
    }
}
