package consumers;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import consumers.inventory.Device;
import consumers.inventory.Inventory;
import io.revtree.ConfigRoot;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUrl;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

class TreeOnDataSourceTest {

    @SpringBootApplication(proxyBeanMethods = false)
    static class Application {}

    @Test
    void aTreeSharesTheDataSourceButNotTheTransactionsOfTheApplication() {
        String tree = "boot-" + UUID.randomUUID();
        String url = System.getProperty("postgres").replace("{tree}", tree) + "&connectTimeout=1m&requestTimeout=1m";
        StoreUrl server = StoreUrl.parse(url);
        try (var context = new SpringApplicationBuilder(Application.class)
                .properties(
                        "spring.datasource.url=jdbc:postgresql://" + server.hosts(5432).get(0) + server.path(),
                        "spring.datasource.username=" + server.user(),
                        "spring.datasource.password=" + server.password(),
                        "revtree.url=postgresql:?requestTimeout=1m&tree=" + tree,
                        "revtree.root-type=" + Inventory.class.getName())
                .run()) {
            ConfigRoot root = context.getBean(ConfigRoot.class);
            JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
            context.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
                jdbc.execute("CREATE TABLE orders ()");
                root.add("/devices", Device.newBuilder().setId("olt-01").build());
                transaction.setRollbackOnly();
            });
            assertFalse(jdbc.queryForObject("SELECT to_regclass('orders') IS NOT NULL", Boolean.class));
        }
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.load(store, Inventory.getDefaultInstance())) {
            assertTrue(root.exists("/devices/olt-01"));
        }
    }
}
