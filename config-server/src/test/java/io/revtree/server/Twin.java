package io.revtree.server;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Maintenance;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.KvStore;
import io.revtree.v1.TreeProtos;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One of the two trees of {@link AccessPropertyTest}, with its server. The ids of its commits differ from those of the other, so
 * requests and answers name each by its number: {@code <commit-3>}.
 */
final class Twin implements AutoCloseable {

    static final JsonFormat.TypeRegistry TYPES = JsonFormat.TypeRegistry.newBuilder()
            .add(EstateTree.ROOT)
            .add(TreeProtos.Fault.getDescriptor())
            .add(com.google.rpc.RetryInfo.getDescriptor())
            .build();

    static final JsonFormat.Printer PRINTER = JsonFormat.printer()
            .usingTypeRegistry(TYPES)
            .preservingProtoFieldNames()
            .omittingInsignificantWhitespace();

    private static final Pattern SEALED = Pattern.compile("(revtree:sealed:\\w+:\\w+:\\d+:)[\\w-]+");
    private static final Pattern NAME = Pattern.compile("<(commit|transaction|change|code)-?(\\d*)>");
    private static final Pattern ID = Pattern.compile("\\b[0-9a-f]{8,64}\\b");

    final SetClock clock = new SetClock();

    private final KvStore store = ServedNetwork.memory();
    private final Keyring keys;
    private final List<Commit> commits = new ArrayList<>();
    private final Map<CommitId, SortedMap<String, Message>> nodes = new HashMap<>();
    private ConfigRoot root;
    private @Nullable RevtreeServer server;
    private @Nullable TwinClient client;
    private @Nullable TwinState state;

    /** A clock that stands still between commits. */
    static final class SetClock extends Clock {

        static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

        private volatile Instant now = START;

        void nextSecond() {
            now = now.plusSeconds(1);
        }

        void nextMinute(int second) {
            now = now.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60L + second);
        }

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }

    /** The sealed texts that the test has written. */
    final Set<String> commonSecrets = new HashSet<>();

    /** True if switches inherit from their profiles and sites. */
    final boolean inherits;

    Twin(Keyring keys, boolean inherits) {
        this.inherits = inherits;
        this.keys = keys;
        this.root = settings(ConfigRoot.builder(
                        store, EstateTree.schema(EstateTree.EARLIER_ROOT, keys.publicKey(), inherits)))
                .salt(new byte[16])
                .create(DynamicMessage.getDefaultInstance(EstateTree.EARLIER_ROOT));
    }

    private ConfigRoot.Builder settings(ConfigRoot.Builder builder) {
        return builder.clock(clock).keyring(keys).author("carl").keepDeadlines(false);
    }

    void upgradeSchema() {
        root.close();
        root = settings(ConfigRoot.builder(store, EstateTree.schema(EstateTree.ROOT, keys.publicKey(), inherits)))
                .load();
        root.upgradeSchema("rename two fields");
        noteCommits();
    }

    void serve(RandomRules rules, TokenFile tokens, Map<String, String> logins) throws IOException {
        server = RevtreeServer.builder(root)
                .access(rules)
                .tokens(tokens)
                .store(store)
                .metrics(new ServerMetrics(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT)))
                .keepDeadlines(false)
                .stopIdleMillis(1)
                .beatMillis(10)
                .start();
        client = new TwinClient(server.uri(), logins);
    }

    ConfigRoot root() {
        return root;
    }

    /** Returns the state after the last request. */
    TwinState state() {
        if (state == null) {
            state = TwinState.of(this);
        }
        return state;
    }

    List<Commit> commits() {
        return commits;
    }

    /** Numbers the commits that have appeared. */
    void noteCommits() {
        root.branches().values().forEach(this::note);
    }

    private void note(Commit commit) {
        if (!commits.contains(commit)) {
            commit.parents().forEach(parent -> note(commit(parent)));
            commits.add(commit);
        }
    }

    Commit commit(CommitId id) {
        return root.at(id.toString()).commit();
    }

    String name(Commit commit) {
        return "<commit-" + commits.indexOf(commit) + ">";
    }

    List<Commit> firstParents(String branch) {
        List<Commit> line = new ArrayList<>();
        for (Commit each = root.findBranch(branch); each != null; ) {
            line.add(each);
            each = each.parents().isEmpty() ? null : commit(each.parents().get(0));
        }
        return line;
    }

    Map<CommitId, DeadlineStatus> waiting() {
        return root.confirmations().unconfirmed().stream()
                .collect(Collectors.toMap(DeadlineStatus::commit, Function.identity()));
    }

    SortedMap<String, Message> nodes(String branch) {
        return nodes(Objects.requireNonNull(root.findBranch(branch)).id());
    }

    SortedMap<String, Message> nodes(CommitId commit) {
        return nodes.computeIfAbsent(commit, id -> EstateTree.nodes(root.at(id.toString())));
    }

    /** Returns the layers of the nodes at a path of main and below it. */
    List<String> layers(String top) {
        return !inherits
                ? List.of()
                : EstateTree.nodes(root.head()).entrySet().stream()
                        .filter(node -> EstateTree.isWithin(node.getKey(), top))
                        .flatMap(node -> EstateTree.layers(node.getKey(), node.getValue()).stream())
                        .toList();
    }

    /** Sends a request. A watch is read until it has passed the head of its branch. */
    TwinClient.Answer send(String caller, RequestLine request) {
        RequestLine own = new RequestLine(
                request.kind(),
                request.method(),
                withIds(request.path(), request),
                request.parameters().stream()
                        .map(each -> Map.entry(each.getKey(), withIds(each.getValue(), request)))
                        .toList());
        Commit head = root.findBranch(request.value("branch", "main"));
        TwinClient.Answer answer = Objects.requireNonNull(client)
                .send(caller, own, head == null ? "" : head.id().toString());
        noteCommits();
        state = null;
        return new TwinClient.Answer(answer.status(), withNames(answer.text()));
    }

    /** Returns an answer without the random part of each secret that this server has sealed itself, as it does for a move. */
    String withoutOwnCiphertexts(String answer) {
        return SEALED.matcher(answer).replaceAll(found -> commonSecrets.contains(found.group()) ? "$0" : "$1");
    }

    private String withIds(String text, RequestLine request) {
        return NAME.matcher(text).replaceAll(found -> switch (found.group(1)) {
            case "commit" -> commits.get(Integer.parseInt(found.group(2))).id().toString();
            case "transaction" ->
                commits.get(Integer.parseInt(found.group(2))).transactionId().toString();
            case "change" -> changeOf(request.proposal());
            default -> loginCode();
        });
    }

    /** Returns the id of a proposal's change, or a wrong one. */
    private String changeOf(String proposal) {
        String review = send(RandomRules.ADMIN, RequestLine.of("GET /v1/proposals/" + proposal))
                .text();
        Matcher id = Pattern.compile("\"change_id\":\"(\\w+)").matcher(review);
        return id.find() ? id.group(1) : "0".repeat(64);
    }

    private String loginCode() {
        return Objects.requireNonNull(server)
                .loginUri(RandomRules.CALLER)
                .toString()
                .replaceAll(".*code=", "");
    }

    private String withNames(String text) {
        return ID.matcher(text.replace(Maintenance.storeId(root), "<store>")).replaceAll(found -> {
            for (int i = 0; i < commits.size(); i++) {
                if (commits.get(i).id().toString().startsWith(found.group())) {
                    return "<commit-" + i + ">";
                } else if (commits.get(i).transactionId().toString().equals(found.group())) {
                    return "<transaction-" + i + ">";
                }
            }
            return found.group();
        });
    }

    @Override
    public void close() {
        if (client != null && server != null) {
            client.close();
            server.close();
        }
        root.close();
        store.close();
    }
}
