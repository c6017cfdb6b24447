package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;

/**
 * Spring Boot beside the clients of Revtree's stores. No bean is created here, so that nothing connects to anything.
 */
@Tag("ci")
class UnusedCassandraTest {

    private static final String HEALTH_CHECK = "cassandraHealthContributor";

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration(exclude = UnusedCassandraAutoConfiguration.class)
    static class WithoutRevtree {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithSession {

        @Bean
        CqlSession ownSession() {
            throw new IllegalStateException("no bean is created");
        }
    }

    /** Ends the start of an application when all its beans are defined. */
    private static final class AllDefinedException extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }

    private static Set<String> beans(Class<?> application, Map<String, Object> properties) {
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
            context.register(application);
            context.addBeanFactoryPostProcessor(factory -> {
                throw new AllDefinedException();
            });
            try {
                context.refresh();
            } catch (AllDefinedException e) {
                return Set.of(context.getBeanFactory().getBeanDefinitionNames());
            }
            throw new AssertionError("the application started");
        }
    }

    @Test
    void bootDoesNotAskACassandraThatOnlyRevtreeUses() {
        assertThat(beans(WithoutRevtree.class, Map.of())).contains(HEALTH_CHECK);
        assertThat(beans(Application.class, Map.of())).doesNotContain(HEALTH_CHECK);
    }

    @Test
    void bootAsksTheCassandraOfTheApplication() {
        assertThat(beans(Application.class, Map.of("spring.cassandra.contact-points", "db")))
                .contains(HEALTH_CHECK);
        assertThat(beans(WithSession.class, Map.of())).contains(HEALTH_CHECK);
    }

    @Test
    void bootHasNoConnectionToARedisThatOnlyRevtreeUses() {
        assertThat(beans(Application.class, Map.of())).noneMatch(name -> name.startsWith("redis"));
    }
}
