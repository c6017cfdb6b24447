package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionDetailsFactory;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionSource;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.annotation.Configuration;
import org.testcontainers.containers.Container;
import org.testcontainers.containers.GenericContainer;

/** An application without {@code store-redis}, which has its tree elsewhere and a cache in Redis. */
@SpringBootTest(
        classes = ContainerOfTheCacheTest.Application.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {"revtree.url=memory:", "revtree.root-type=io.revtree.examples.access.Network"})
@Tag("ci")
class ContainerOfTheCacheTest {

    @ServiceConnection("redis")
    static final GenericContainer<?> REDIS = new PlannedContainer(6379);

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(RevtreeAutoConfiguration.class)
    static class Application {}

    static final class CacheDetails implements ConnectionDetails {}

    /** Connects the cache, as Boot's own factories do. */
    static final class CacheDetailsFactory extends ContainerConnectionDetailsFactory<Container<?>, CacheDetails> {

        CacheDetailsFactory() {
            super("redis");
        }

        @Override
        protected CacheDetails getContainerConnectionDetails(ContainerConnectionSource<Container<?>> source) {
            return new CacheDetails();
        }
    }

    @Test
    void theTreeIsWhereItsUrlSays(@Autowired CacheDetails cache, @Autowired ConfigRoot root) {
        assertThat(cache).isNotNull();
        assertThat(root.count("/adapters")).isZero();
    }
}
