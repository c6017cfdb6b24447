package io.revtree.spring.release.application;

import io.micrometer.core.instrument.MeterRegistry;
import io.revtree.ChangeId;
import io.revtree.CommitCheck;
import io.revtree.CommitId;
import io.revtree.CommitOptions;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.ProposedCommit;
import io.revtree.Violations;
import io.revtree.reconciler.Target;
import io.revtree.spring.ConfigCheck;
import io.revtree.spring.ConfigDriftCheck;
import io.revtree.spring.ConfigReconciler;
import io.revtree.spring.RevtreeProperties;
import io.revtree.spring.release.schema.Account;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The part of the sample application with checks, rules, secrets, reconcilers and confirmed commits. */
@RestController
class AccountController {

    private static final String RESERVED = "/accounts/root";

    private final ConfigRoot root;
    private final Confirmations confirmations;
    private final RevtreeProperties properties;
    private final Keyring keyring;
    private final MeterRegistry meters;
    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final BlockingQueue<Account> driftChecks = new LinkedBlockingQueue<>();

    record Call(
            String path, @Nullable Account wanted, @Nullable Account applied, int attempt) {}

    AccountController(
            ConfigRoot root,
            Confirmations confirmations,
            RevtreeProperties properties,
            Keyring keyring,
            MeterRegistry meters) {
        this.root = root;
        this.confirmations = confirmations;
        this.properties = properties;
        this.keyring = keyring;
        this.meters = meters;
    }

    @Order(1)
    @ConfigCheck("/accounts/*")
    void checkNode(Account account, String path, Violations out) {
        if (account.getName().equals("root")) {
            out.add(path, "name", "of-node", "the name is reserved");
        }
    }

    @Order(2)
    @ConfigCheck("/accounts/ann")
    void checkChange(ConfigChange change, Violations out) {
        if (change.after() == null) {
            out.add(change.path(), "", "of-change", "the account is needed");
        }
    }

    @Order(3)
    @ConfigCheck(RESERVED)
    void checkCommit(ProposedCommit commit, Violations out) {
        if (!commit.isFirst()) {
            out.add(RESERVED, "name", "of-commit", "the name is reserved");
        }
    }

    @Bean
    static CommitCheck checkBean() {
        return (commit, out) -> {
            if (commit.diff().changes().stream()
                    .anyMatch(change -> change.path().equals(RESERVED))) {
                out.add(RESERVED, "name", "of-bean", "the name is reserved");
            }
        };
    }

    @ConfigReconciler("/accounts/*")
    void push(Target<Account> target) {
        calls.add(new Call(
                target.path(), target.isRemoved() ? null : target.wanted(), target.applied(), target.attempt()));
    }

    @ConfigReconciler(value = "/accounts/*", name = "idle")
    void disabled(Target<Account> target) {
        push(target);
    }

    @ConfigDriftCheck("push")
    @Nullable
    String drift(Target<Account> target) {
        driftChecks.add(target.wanted());
        return null;
    }

    @GetMapping("/accounts/settings")
    List<Object> settings() {
        return List.of(
                properties.formatVersion(),
                properties.keepDeadlines(),
                keyring.file().toString().equals(properties.keyFile()),
                keyring.publicKey().equals(properties.publicKey()),
                properties.reconcilers());
    }

    @GetMapping("/accounts/next-call")
    @Nullable
    Call nextCall() throws InterruptedException {
        return root.reconcilers().await("push", "main", Duration.ofMinutes(1)).isComplete() ? calls.poll() : null;
    }

    @GetMapping("/accounts/next-drift-check")
    @Nullable
    Account nextDriftCheck() throws InterruptedException {
        return driftChecks.poll(1, TimeUnit.MINUTES);
    }

    @GetMapping("/accounts/metrics")
    Map<String, String> metrics() {
        Map<String, String> types = new TreeMap<>();
        meters.forEachMeter(meter ->
                types.put(meter.getId().getName(), meter.getId().getType().name()));
        // The gauges of a single reconciler appear only at the next refresh.
        types.keySet().removeIf(name -> !name.matches("revtree\\.(reconcilers|(check|deadlines|unconfirmed)\\..*)"));
        return types;
    }

    @PostMapping("/accounts")
    void add(@RequestBody Account account) {
        root.add("/accounts", account);
    }

    @PostMapping("/accounts/unexpected")
    void addWithWrongChangeId(@RequestBody Account account) {
        root.with(CommitOptions.standard().expect(ChangeId.parse("0".repeat(64))))
                .add("/accounts", account);
    }

    @GetMapping("/accounts/{name}")
    Account get(@PathVariable("name") String name) {
        return root.get(path(name), Account.class);
    }

    @GetMapping("/accounts/{name}/revealed")
    Account reveal(@PathVariable("name") String name) {
        return root.reveal(path(name), Account.class);
    }

    @DeleteMapping("/accounts/{name}")
    void remove(@PathVariable("name") String name) {
        root.remove(path(name));
    }

    @PostMapping("/trials")
    CommitId tryOut(@RequestBody Account account) {
        return root.with(CommitOptions.standard().message("try an account").confirmWithin(Duration.ofHours(1)))
                .prepare(edits -> edits.add("/accounts", account))
                .submit()
                .commit()
                .id();
    }

    @GetMapping("/trials")
    List<DeadlineStatus> trials() {
        return confirmations.unconfirmed();
    }

    @PostMapping("/trials/{commit}/confirm")
    DeadlineStatus confirm(@PathVariable("commit") String commit) {
        return confirmations.confirm(commit);
    }

    @PostMapping("/trials/{commit}/rollback")
    DeadlineStatus rollback(@PathVariable("commit") String commit) {
        return confirmations.rollback(commit);
    }

    private static String path(String name) {
        return ConfigPath.format("/accounts/{}", name);
    }
}
