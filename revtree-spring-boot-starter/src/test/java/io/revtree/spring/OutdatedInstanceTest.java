package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import io.revtree.ConfigRoot;
import io.revtree.Migration;
import io.revtree.SchemaMismatchException;
import io.revtree.spring.shop.Shop;
import io.revtree.store.KvStore;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application that still runs when a newer release converts the tree. */
class OutdatedInstanceTest {

    private final WebApplicationContextRunner application = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    RevtreeAutoConfiguration.class,
                    RevtreeWebAutoConfiguration.class,
                    ApplicationAvailabilityAutoConfiguration.class))
            .withPropertyValues("revtree.url=memory:", "revtree.root-type=" + Shop.class.getName());

    @RestController
    record TillController(ConfigRoot root) {

        @GetMapping("/tills")
        String tills() {
            return String.valueOf(root.get("/", Shop.class).getTills());
        }

        @PutMapping("/tills/{count}")
        void set(@PathVariable("count") int count) {
            root.update("/", Shop.newBuilder().setTills(count).build());
        }

        @PutMapping("/schema")
        @SuppressWarnings("DoNotCallSuggester") // only Spring calls it
        void refuse() {
            throw new SchemaMismatchException("the schema of the request does not fit");
        }
    }

    private static void convert(ApplicationContext context) {
        try (ConfigRoot newer = ConfigRoot.load(context.getBean(KvStore.class))) {
            newer.migrate(Migration.to(ShopSchemas.withTillsAs(FieldDescriptorProto.Type.TYPE_UINT64)));
        }
    }

    private static void finishStartup(ApplicationContext context) {
        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
    }

    private static boolean isReady(ApplicationContext context) {
        return context.getBean(ApplicationAvailability.class).getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC;
    }

    @Test
    void itsReadsAndWritesAreUnavailable() {
        application.withPropertyValues("revtree.follow=false").run(context -> {
            MockMvc client = MockMvcBuilders.standaloneSetup(new TillController(context.getBean(ConfigRoot.class)))
                    .setControllerAdvice(context.getBean(FaultResponses.class))
                    .build();
            finishStartup(context);
            client.perform(put("/tills/1")).andExpect(status().isOk());
            client.perform(put("/schema")).andExpect(status().isBadRequest());
            assertThat(isReady(context)).isTrue();

            convert(context);

            client.perform(put("/tills/2")).andExpect(status().isServiceUnavailable());
            client.perform(get("/tills")).andExpect(status().isServiceUnavailable());
            assertThat(isReady(context)).isFalse();
        });
    }

    @Test
    void itRefusesTrafficWithoutARequest() {
        application.run(context -> {
            finishStartup(context);
            assertThat(isReady(context)).isTrue();

            convert(context);

            await().atMost(Duration.ofMinutes(1)).until(() -> !isReady(context));
        });
    }

    @Test
    void itDoesNotBecomeReadyAfterAConversionDuringItsStartup() {
        application.withPropertyValues("revtree.follow=false").run(context -> {
            convert(context);
            finishStartup(context);

            assertThat(isReady(context)).isFalse();
        });
    }
}
