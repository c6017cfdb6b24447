package io.revtree.server;

import static io.revtree.server.RandomRules.pick;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.access.Grant;
import io.revtree.status.Rollouts;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The promise of the right {@code steer} for random halts: it shows the waves, and nothing that the caller may not read. The waves depend
 * on hidden targets, so there are no twins as in {@link AccessPropertyTest}. Instead, every hidden key, value, author, message and error
 * has a marker.
 */
@Tag("ci")
class SteerPropertyTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);
    private static final int SEEDS = 12 * Integer.getInteger("revtree.rounds", 1);
    private static final String MARKER = "covert";
    private static final String PUSH = "/v1/reconcilers/push";
    private static final int REFUSED_VLAN = 4010;
    private static final int UNHEALTHY_VLAN = 4020;

    @Test
    void aHaltShowsItsWavesAndNothingHidden(@TempDir Path folder) throws Exception {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String token = "Bearer " + tokens.add("ann", Role.WRITE);
        for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            try {
                new Fleet(new Random(seed * 0x9E3779B97F4A7C15L), token).check(tokens);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + "\n" + e.getMessage(), e);
            }
        }
    }

    /** Four devices and the adapters that their calls read. */
    private static final class Fleet {

        private final Random random;
        private final String token;
        private final List<String> nodes = new ArrayList<>();
        private final List<String> hiddenCommits = new ArrayList<>();
        private final Network.Builder network = Network.newBuilder();

        Fleet(Random random, String token) {
            this.random = random;
            this.token = token;
            boolean readsNothing = random.nextInt(4) == 0;
            List<String> ids = IntStream.range(0, 4)
                    .mapToObj(n -> n + (readsNothing || random.nextBoolean() ? MARKER : "open"))
                    .toList();
            for (String id : ids) {
                network.addDevices(Device.newBuilder().setId(id).setModel("model " + id));
                network.addAdapters(Adapter.newBuilder().setId(id));
                nodes.addAll(List.of("/devices/" + id, "/adapters/" + id));
            }
        }

        void check(TokenFile tokens) throws InterruptedException {
            List<String> read = nodes.stream()
                    .filter(node -> !node.contains(MARKER))
                    .map(node -> node + "/**")
                    .toList();
            List<String> none = List.of();
            Grant grant = new Grant(read, none, none, none, Grant.ALL_BRANCHES, Map.of(), none, List.of("push"), false);
            try (ServedNetwork served = new ServedNetwork(
                    ServedNetwork.memory(),
                    store -> ConfigRoot.builder(store)
                            .author("olga")
                            .message(network.toString().contains(MARKER) ? MARKER : "")
                            .pollInterval(Duration.ofMillis(10))
                            .create(network.build()),
                    builder -> builder.tokens(tokens).access(caller -> List.of(grant)))) {
                halt(served.root);

                assertThat(send(served, "GET", PUSH).body()).contains("\"HALTED\"", "\"title\":\"roll-out");
                for (String route : List.of(
                        "/v1/reconcilers", PUSH + "/targets", "/v1/overview", "/v1/fleet", "/v1/fleet?by=model")) {
                    assertThat(send(served, "GET", route).statusCode()).isEqualTo(200);
                }

                for (String node :
                        nodes.stream().filter(each -> each.contains(MARKER)).toList()) {
                    for (String route : List.of("/rollout/now?path=", "/retry?give_up=true&path=")) {
                        assertThat(guess(served, route, node)).isEqualTo(guess(served, route, node + "x"));
                    }
                }
                for (String action : List.of("/pause", "/resume", "/rollout/stop", "/rollout/now?path=/")) {
                    assertThat(send(served, "POST", PUSH + action).statusCode())
                            .as(action)
                            .isEqualTo(200);
                }
            }
        }

        /** Leaves a halt without an instance, so that the answers stand still. */
        private void halt(ConfigRoot root) throws InterruptedException {
            int shift = random.nextInt(4);
            Reconciler.Builder<Device> builder =
                    Reconciler.builder(root, "push", "/devices/*", Device.class).waves("1,100%");
            if (random.nextBoolean()) {
                builder.waveBy("model");
            }
            builder.check(wave -> {
                if (nodes.stream()
                        .anyMatch(node -> node.startsWith("/devices")
                                && root.get(node, Device.class).getVlan() == UNHEALTHY_VLAN)) {
                    throw new PermanentFailure("unhealthy: " + nodes);
                }
            });
            try (Reconciler push = builder.start(target -> {
                String path = nodes.get((nodes.indexOf(target.path()) + 2 * shift + 1) % nodes.size());
                Adapter adapter = target.view().get(path, Adapter.class);
                Device device = target.view().get(target.path(), Device.class);
                if (device.getVlan() == REFUSED_VLAN || !adapter.getVendor().isEmpty()) {
                    throw new PermanentFailure("refused: " + device + adapter);
                }
            })) {
                assertThat(root.reconcilers()
                                .await(push.name(), "main", Duration.ofMinutes(1))
                                .isComplete())
                        .isTrue();
                root.reconcilers().pause("push", "olga");
                for (int more = random.nextInt(1, 4); more > 0; more--) {
                    commit(root, more);
                }
                root.reconcilers().resume("push");
                Instant limit = Instant.now().plusSeconds(60);
                while (rollouts(root).halted() == null) {
                    assertThat(Instant.now()).isBefore(limit);
                    LockSupport.parkNanos(5_000_000);
                }
            }
        }

        private static Rollouts rollouts(ConfigRoot root) {
            return Objects.requireNonNull(root.reconcilers().status("push").rollouts());
        }

        /** Commits a change that fails to one or two nodes. The message names only nodes that change, since these decide who reads it. */
        private void commit(ConfigRoot root, int number) {
            List<String> picked =
                    List.of(pick(random, nodes), pick(random, nodes)).subList(0, random.nextInt(1, 3));
            int vlan = random.nextInt(3) == 0 ? UNHEALTHY_VLAN : REFUSED_VLAN;
            List<String> edited = picked.stream()
                    .filter(node -> !node.startsWith("/devices")
                            || root.get(node, Device.class).getVlan() != vlan)
                    .toList();
            if (edited.isEmpty()) {
                return;
            }
            boolean isHidden = edited.stream().allMatch(node -> node.contains(MARKER));
            root.with(CommitOptions.standard().author(isHidden ? MARKER : "ben").message("edit " + edited))
                    .transactVoid(edit -> edited.forEach(node -> {
                        if (node.startsWith("/devices")) {
                            edit.setField(node, "vlan", vlan);
                        } else {
                            edit.setField(node, "vendor", node + number);
                        }
                    }));
            if (isHidden) {
                hiddenCommits.add(root.head().commit().id().toString().substring(0, 12));
            }
        }

        private String guess(ServedNetwork served, String route, String path) {
            HttpResponse<String> answer = request(served, "POST", PUSH + route + path);
            return answer.statusCode() + answer.body().replace(path, "");
        }

        /** Every caller learns the ids of heads, with which a status and a roll-out begin. No hidden commit is named otherwise. */
        private HttpResponse<String> send(ServedNetwork served, String method, String target) {
            HttpResponse<String> answer = request(served, method, target);
            assertThat(answer.body()).as(target).doesNotContain(MARKER);
            String named = answer.body().replaceAll("\"commit\":\"\\w+\",\"(targets|began)\"", "");
            if (method.equals("POST") || target.equals(PUSH)) {
                hiddenCommits.forEach(id -> assertThat(named).as(target).doesNotContain(id));
            }
            return answer;
        }

        private HttpResponse<String> request(ServedNetwork served, String method, String target) {
            return served.send(served.to(target)
                    .header("Authorization", token)
                    .method(method, HttpRequest.BodyPublishers.noBody()));
        }
    }
}
