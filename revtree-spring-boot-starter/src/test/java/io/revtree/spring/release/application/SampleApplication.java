package io.revtree.spring.release.application;

import io.revtree.CommitOptions;
import io.revtree.ConfigChange;
import io.revtree.ConfigEvent;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.Migration;
import io.revtree.RevisionId;
import io.revtree.Schema;
import io.revtree.client.Live;
import io.revtree.client.RevtreeClient;
import io.revtree.examples.access.Adapter;
import io.revtree.spring.ConfigChanged;
import io.revtree.spring.ConfigRootCustomizer;
import io.revtree.spring.RevtreeConnectionDetails;
import io.revtree.spring.RevtreeProperties;
import io.revtree.spring.release.schema.Office;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** Sample application that uses every feature of the starter, and shows the results over HTTP. */
@EnableAutoConfiguration
@RestController
@Import({AccountController.class, WaveController.class})
public class SampleApplication {

    private final ConfigRoot root;
    private final RevtreeClient client;
    private final List<Object> settings;
    private final BlockingQueue<ConfigChange> changes = new LinkedBlockingQueue<>();
    private final BlockingQueue<ConfigEvent> events = new LinkedBlockingQueue<>();

    SampleApplication(
            ConfigRoot root, RevtreeClient client, RevtreeProperties properties, RevtreeConnectionDetails details) {
        this.root = root;
        this.client = client;
        RevtreeProperties.Retention retention = properties.retention();
        this.settings = List.of(
                details.url(),
                properties.follow(),
                retention.commits() + " " + retention.age() + " " + retention.grace() + " " + retention.interval());
    }

    @Bean
    static ConfigRootCustomizer clock() {
        return builder -> builder.clock(Clock.fixed(Instant.parse("2026-06-01T12:00:00Z"), ZoneOffset.UTC));
    }

    @Bean
    static Migration renameVendor() {
        return Migration.to(Schema.of(Office.getDefaultInstance()))
                .map("Adapter.vendor", "Acme", "Apex")
                .named("apex");
    }

    /** The new tree has recorded the bean's migration as done, so it maps nothing. */
    @PostMapping("/migrations")
    List<Adapter> migrate() {
        root.migrate(renameVendor());
        return root.list("/adapters", Adapter.class);
    }

    @GetMapping("/client/watches")
    List<String> watches() {
        return client.watches().stream().map(Live::path).toList();
    }

    @ConfigChanged("/adapters/*")
    void changed(ConfigChange change) {
        changes.add(change);
    }

    @ConfigChanged(value = "/adapters/*", name = "audit")
    void committed(ConfigEvent event) {
        events.add(event);
    }

    @GetMapping("/settings")
    List<Object> settings() {
        return settings;
    }

    @GetMapping("/next-change")
    @Nullable
    ConfigChange nextChange() throws InterruptedException {
        return changes.poll(1, TimeUnit.MINUTES);
    }

    @GetMapping("/next-event")
    @Nullable
    ConfigEvent nextEvent() throws InterruptedException {
        return events.poll(1, TimeUnit.MINUTES);
    }

    @GetMapping("/tags")
    List<String> tags() {
        return List.copyOf(root.tags().keySet());
    }

    @PostMapping("/adapters")
    List<Adapter> add(@RequestBody Adapter adapter) {
        root.with(CommitOptions.standard().message("add an adapter")).add("/adapters", adapter);
        return root.list("/adapters", Adapter.class);
    }

    @GetMapping("/adapters/{id}")
    ResponseEntity<Adapter> get(@PathVariable("id") String id) {
        Adapter adapter = root.get(path(id), Adapter.class);
        return ResponseEntity.ok()
                .eTag(root.head().revision(path(id), 0).toString())
                .body(adapter);
    }

    @PutMapping("/adapters/{id}")
    void put(@PathVariable("id") String id, @RequestHeader("If-Match") RevisionId read, @RequestBody Adapter adapter) {
        root.transactVoid(tx ->
                tx.message("replace an adapter").require(path(id), 0, read).put(path(id), adapter));
    }

    @GetMapping("/adapters/{id}/history")
    List<ConfigEvent> history(@PathVariable("id") String id) {
        try (Stream<ConfigEvent> history = root.history(path(id))) {
            return history.toList();
        }
    }

    private static String path(String id) {
        return ConfigPath.format("/adapters/{}", id);
    }
}
