package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.internal.bridge.Bridge;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.server.login.TokenList;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An approval lasts as long as the token that gave it, or the tokens that rotations have put in its place. */
class RevokedApprovalTest {
    private static final String ACCESS = """
            rules: [{who: ["token:anna", "token:ben"], write: /**, approve: /**}]
            protect: [{branch: main, paths: /devices/**}]
            """;
    private static final Duration HOUR = Duration.ofHours(1);

    private final Path folder;
    private final Path file;
    private final TokenList tokens;
    private final KvStore store;
    private final ConfigRoot root;
    private final RevtreeServer server;
    private final String anna;
    private final String ben;

    RevokedApprovalTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        file = folder.resolve("tokens");
        tokens = new TokenList(file, Instant::now);
        anna = tokens.add("anna", Role.WRITE, null, Duration.ZERO);
        ben = issue(Duration.ZERO);
        CommandLineRun direct = new CommandLineRun(folder).initSmall();
        store = KvStores.open("rocksdb:" + direct.store());
        root = ConfigRoot.load(store);
        server = TestServers.builder(root)
                .port(0)
                .tokens(new TokenFile(file))
                .access(AccessFile.open(direct.file("access.yaml", ACCESS), root))
                .start();
        succeed(anna, "set", "/devices/olt-1", "vlan=70", "--propose");
    }

    @AfterEach
    void close() {
        try (store;
                root) {
            server.close();
        }
    }

    private String issue(Duration keepOld) throws IOException {
        return tokens.add("ben", Role.WRITE, null, keepOld);
    }

    private CommandLineRun as(String token) {
        return new CommandLineRun(folder)
                .with("REVTREE_STORE", "")
                .with("REVTREE_SERVER", server.uri().toString())
                .with("REVTREE_TOKEN", token);
    }

    private String succeed(String token, String... arguments) {
        CommandLineRun.Result result = as(token).run(arguments);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }

    private String review() {
        return succeed(anna, "proposals", "1");
    }

    private void approve(String token) {
        succeed(token, "approve", "1", review().replaceFirst("(?s).*\nchange (\\w+).*", "--expect=$1"));
    }

    @Test
    void aNewTokenOfTheSameNameDoesNotBringItBack() throws IOException {
        approve(ben);
        assertThat(tokens.remove("ben")).isTrue();
        String next = issue(HOUR);

        as(anna).run("land", "1").fails(1, "needs 1 more approval");
        assertThat(review()).contains("the token that ben approved with was revoked");

        approve(next);
        succeed(anna, "land", "1");
    }

    @Test
    void replacingTheTokenAtOnceRevokesIt() throws IOException {
        approve(issue(HOUR));
        issue(Duration.ZERO);

        as(anna).run("land", "1").fails(1, "needs 1 more approval");
    }

    @Test
    void rotationsKeepItAfterTheOldTokensAreGone() throws IOException {
        issue(HOUR);
        approve(ben);
        issue(HOUR);
        new TokenList(file, () -> Instant.now().plus(Duration.ofDays(1))).add("cleo", Role.READ, null, Duration.ZERO);

        assertThat(tokens.read()).noneMatch(each -> each.isOld());
        succeed(anna, "land", "1");
    }

    @Test
    void aRotationByAnEarlierReleaseKeepsIt() throws IOException {
        approve(ben);
        issue(HOUR);
        Files.writeString(file, Files.readString(file).replaceAll("#revtree:series .*\n", ""));

        succeed(anna, "land", "1");
    }

    /** Replaces the stored approval by another form of it. */
    private void rewriteApproval(Consumer<Approval.Builder> change) {
        Entry entry = Objects.requireNonNull(Bridge.CORE.proposalRecords(root).find(1));
        Approval.Builder approval = entry.getApprovals(0).toBuilder();
        change.accept(approval);
        Bridge.CORE.proposalRecords(root).approve(entry, approval.build());
    }

    @Test
    void oneOfRelease06CountsUntilItsTokenIsRevoked() throws IOException {
        approve(ben);
        rewriteApproval(stored -> stored.setTokenChange(stored.getChange()).setChange("0".repeat(64)));
        assertThat(review()).contains("ready to land");

        issue(Duration.ZERO);

        assertThat(review()).contains("the token that ben approved with was revoked");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneOfRelease05CountsByTheNameOfItsToken(boolean isPartial) throws IOException {
        approve(ben);
        rewriteApproval(stored -> stored.getLoginBuilder().clearTokenSeries());
        if (isPartial) {
            rewriteApproval(
                    stored -> stored.setPartialChange(stored.getChange()).setChange("0".repeat(64)));
        }

        issue(Duration.ZERO);

        succeed(anna, "land", "1");
    }

    @Test
    void aRotationAfterTheExpiryDoesNotBringItBack() throws IOException {
        approve(tokens.add("ben", Role.WRITE, HOUR, Duration.ZERO));
        new TokenList(file, () -> Instant.now().plus(Duration.ofDays(1))).add("ben", Role.WRITE, null, HOUR);

        as(anna).run("land", "1").fails(1, "needs 1 more approval");
    }
}
