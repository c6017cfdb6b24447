package io.revtree.server;

import static io.revtree.server.RandomRules.ADMIN;
import static io.revtree.server.RandomRules.CALLER;
import static io.revtree.server.RandomRules.COLLEAGUE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.Keyring;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.server.TwinClient.Answer;
import io.revtree.server.http.Route;
import io.revtree.server.oidc.CodeFlow;
import io.revtree.server.resource.Routes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The two promises of rights, for random trees, rules and requests. Two trees that differ only in what a caller may not read give
 * that caller the same answers and events, but for the {@link AllowedDifferences}. And no request changes what its caller may not
 * write, which {@link TwinState} checks. The requests come from a table with a line for each route and method.
 */
class AccessPropertyTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);
    private static final int SEEDS = Integer.getInteger("revtree.rounds", 1);

    /** The most further seeds, for the lines that have only been refused so far, and for more advice. */
    private static final int EXTRA_SEEDS_MAX = 30;

    private final List<RequestLine> table = RequestLine.table();
    private final Set<RequestLine> neverSucceeded = new LinkedHashSet<>(table);

    private final Set<DriveCheck.Verdict> unseenVerdicts = EnumSet.allOf(DriveCheck.Verdict.class);
    private final ComparedAdvice advice = new ComparedAdvice();
    private final PrintStream errors = System.err;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();

    @TempDir
    Path folder;

    /** Keeps the thousands of lines of the audit log, and shows those of the request that fails. */
    @BeforeEach
    void keepLog() {
        System.setErr(new PrintStream(log, true, UTF_8));
    }

    @AfterEach
    void showLogAgain() {
        System.setErr(errors);
    }

    @Test
    void theTableHasEveryRouteAndMethod() throws IllegalAccessException {
        Routes routes;
        try (ServedNetwork network = new ServedNetwork()) {
            routes = OpenApiTest.routes(network.root);
        }
        List<RequestLine> http = table.stream().filter(line -> !line.isGrpc()).toList();
        List<Route> covered = http.stream()
                .filter(line -> line.path().startsWith("/v1/") || line.path().equals(Routes.METRICS))
                .map(line -> routes.find(
                        line.method(), line.path().replaceAll("\\|.*", "").replaceAll("/?\\$\\w+", "/1")))
                .toList();

        List<String> missing = new ArrayList<>(TwinClient.METHODS.keySet());
        missing.addAll(Routes.OPEN);
        for (Field constant : CodeFlow.class.getDeclaredFields()) {
            constant.setAccessible(true);
            if (Modifier.isStatic(constant.getModifiers())
                    && constant.get(null) instanceof String path
                    && path.startsWith("/")) {
                missing.add(path.endsWith("/") ? path + "corp" : path);
            }
        }
        table.forEach(line -> missing.remove(line.isGrpc() ? line.method() : line.path()));
        routes.all().stream()
                .filter(route -> !covered.contains(route))
                .forEach(route -> missing.add(route.method() + " " + route.path()));

        assertThat(missing)
                .as("the routes and methods without a line in access-requests.txt")
                .isEmpty();
    }

    @Test
    @Tag("ci")
    void hiddenDataChangesNoAnswerAndNoRequestExceedsItsRights() throws IOException {
        Keyring keys = Keyring.generate(folder.resolve("tree.key"));
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        Map<String, String> logins = logins(tokens);

        for (int i = 0;
                i < SEEDS
                        || (!(neverSucceeded.isEmpty() && unseenVerdicts.isEmpty() && advice.isVaried())
                                && i < SEEDS + EXTRA_SEEDS_MAX);
                i++) {
            int seed = FIRST_SEED + i;
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            RandomRules rules = RandomRules.of(random);
            try (Twin one = new Twin(keys, seed % 2 == 0);
                    Twin other = new Twin(keys, seed % 2 == 0)) {
                List<Twin> twins = List.of(one, other);
                TwinHistories histories = new TwinHistories(random, rules, twins);
                histories.write();
                one.serve(rules, tokens, logins);
                other.serve(rules, tokens, logins);
                histories.propose();
                List<RequestLine> lines = new ArrayList<>(i < SEEDS ? table : List.of());
                for (int again = 0; i >= SEEDS && again < 6; again++) {
                    lines.addAll(neverSucceeded);
                    table.stream()
                            .filter(line -> !advice.isVaried() && ComparedAdvice.isSoughtBy(line))
                            .forEach(lines::add);
                }
                Collections.shuffle(lines, random);
                lines.addAll(0, reviews(one));
                // The seed ends early if one tree refuses for its hidden nodes what the other commits.
                for (int next = 0; next < lines.size() && writes(one).equals(writes(other)); next++) {
                    RequestLine line = lines.get(next);
                    RequestLine request = new RequestDraw(random, rules, histories, one, line).request();
                    check(line, request, twins, rules, "");
                }
                unseenVerdicts.removeAll(DriveCheck.run(one, rules));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ", " + rules + "\n" + e.getMessage(), e);
            }
        }

        assertThat(neverSucceeded).as("the lines of which no request succeeded").isEmpty();
        assertThat(unseenVerdicts).isEmpty();
        assertThat(advice.isVaried())
                .as("several codes of advice on each occasion: %s", advice)
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("ci")
    void steerOrExtendAloneShowsNothingOfTheTree(boolean steers) throws IOException {
        Keyring keys = Keyring.generate(folder.resolve("tree.key"));
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        Random random = new Random(FIRST_SEED * 0x9E3779B97F4A7C15L);
        RandomRules rules = new RandomRules(List.of(RandomRules.ofTeam(List.of(), steers, !steers)), List.of());
        Map<String, String> logins = logins(tokens);
        try (Twin one = new Twin(keys, steers);
                Twin other = new Twin(keys, steers)) {
            List<Twin> twins = List.of(one, other);
            // The histories need a writer, whose rules decide where the twins differ.
            TwinHistories histories = new TwinHistories(random, RandomRules.of(random), twins);
            histories.write();
            one.serve(rules, tokens, logins);
            other.serve(rules, tokens, logins);
            for (RequestLine line : table) {
                check(
                        line,
                        new RequestDraw(random, rules, histories, one, line).request(),
                        twins,
                        rules,
                        "seed " + FIRST_SEED + ", ");
            }
        }
    }

    private static Map<String, String> logins(TokenFile tokens) throws IOException {
        return Map.of(
                CALLER, tokens.add(CALLER, Role.WRITE),
                COLLEAGUE, tokens.add(COLLEAGUE, Role.WRITE),
                ADMIN, tokens.add(ADMIN, Role.ADMIN));
    }

    private void check(RequestLine line, RequestLine request, List<Twin> twins, RandomRules rules, String context) {
        log.reset();
        try {
            check(line, request, twins, rules);
        } catch (AssertionError e) {
            throw new AssertionError(context + request + "\n" + e.getMessage() + "\n" + log.toString(UTF_8), e);
        }
    }

    /** Returns the requests for the reviews that are made to have advice, since chance seldom picks them. */
    private static List<RequestLine> reviews(Twin twin) {
        return twin.state().proposals().values().stream()
                .filter(entry -> entry.getBranch().matches("team/back|proposals/.*"))
                .map(entry ->
                        new RequestLine(RequestLine.Kind.READ, "GET", "/v1/proposals/" + entry.getId(), List.of()))
                .toList();
    }

    private void check(RequestLine line, RequestLine request, List<Twin> twins, RandomRules rules) {
        List<Answer> answers = new ArrayList<>();
        boolean isSteering =
                rules.maySteer("push") && request.toString().matches(".*(/pause|/resume|(Pause|Resume)Reconciler).*");
        boolean mayDiffer = false;
        boolean hasHiddenHeirs = false;
        boolean hasHiddenReach = false;
        for (Twin twin : twins) {
            if (request.names("watch")) {
                twin.send(ADMIN, request); // so that the server has the events of another caller in its cache
            }
            twin.clock.nextSecond();
            TwinState before = twin.state();
            Answer answer = twin.send(CALLER, request);
            answers.add(answer);
            assertThat(answer.isCrash()).as("a crash: %s", answer).isFalse();
            assertThat(answer.text()).doesNotContain(EstateTree.MARKER);
            ComparedAdvice.check(answer, rules);
            if (isSteering) {
                assertThat(twin.state().branches()).isEqualTo(before.branches());
            } else {
                before.checkChangesTo(twin.state(), twin, rules, request);
            }
            mayDiffer |= AllowedDifferences.isRefusalByHiddenNodes(request, answer, rules)
                    || AllowedDifferences.isAboutPartlyHiddenTarget(request, before, twin, rules);
            hasHiddenReach |= AllowedDifferences.mayReachByHiddenPart(request, answer, before, twin, rules);
            hasHiddenHeirs |= AllowedDifferences.isAboutProposalWithHiddenHeirs(request, before, twin, rules);
        }
        mayDiffer |= hasHiddenHeirs
                && request.kind() == RequestLine.Kind.WRITE
                && answers.stream().anyMatch(Answer::isRefusal);
        if (!mayDiffer) {
            List<String> texts = new ArrayList<>();
            for (int i = 0; i < twins.size(); i++) {
                String text =
                        twins.get(i).withoutOwnCiphertexts(AllowedDifferences.comparable(request, answers.get(i)));
                text = hasHiddenReach ? AllowedDifferences.withoutReachedTargets(text) : text;
                texts.add(hasHiddenHeirs ? AllowedDifferences.withoutSignsOfHeirs(text) : text);
            }
            assertThat(texts.get(0)).isEqualTo(texts.get(1));
            advice.add(answers.get(0));
        }
        if (isSteering) {
            assertThat(answers).allMatch(Answer::isSuccess);
        } else if (line.kind() == RequestLine.Kind.ADMIN) {
            assertThat(answers).allMatch(Answer::isRefusal);
            answers = twins.stream().map(twin -> sendAsAdmin(twin, request)).toList();
        }
        if (line.kind() == RequestLine.Kind.FAIL || answers.stream().allMatch(Answer::isSuccess)) {
            neverSucceeded.remove(line);
        }
    }

    /** The reconciler "staged" has a roll-out for just one request, since the waves of readable targets depend on hidden ones. */
    private static Answer sendAsAdmin(Twin twin, RequestLine request) {
        if (!request.toString().contains("staged")) {
            return twin.send(ADMIN, request);
        }
        Bridge.CORE
                .register(
                        twin.root(),
                        "staged",
                        "/sites/*",
                        "main",
                        Message.class,
                        InstanceOptions.STORED.withWaves("1"),
                        null)
                .edit(true, LedgerEdit::advanceRollouts);
        Answer answer = twin.send(ADMIN, request);
        twin.root().reconcilers().forget("staged");
        return answer;
    }

    /** Returns the heads of all branches, and the number of comments. */
    private static String writes(Twin twin) {
        return twin.state().branches().entrySet().stream()
                        .map(branch -> branch.getKey() + twin.name(branch.getValue()))
                        .toList()
                + " " + twin.state().comments().size();
    }
}
