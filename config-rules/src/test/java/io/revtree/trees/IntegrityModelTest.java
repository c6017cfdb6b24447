package io.revtree.trees;

import static io.revtree.trees.Estates.estate;
import static io.revtree.trees.Estates.port;
import static io.revtree.trees.Estates.profile;
import static io.revtree.trees.Estates.refusal;
import static io.revtree.trees.Estates.violations;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.ConfigView;
import io.revtree.Retention;
import io.revtree.Violation;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.trees.estate.Estate;
import io.revtree.trees.estate.Port;
import io.revtree.trees.estate.Site;
import io.revtree.trees.estate.Vlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random edits by two programs on two branches, against a model that looks at whole messages. The indexes of the
 * programs meet refused commits, commits of the other program, and trees that were collected.
 */
class IntegrityModelTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private static final int STEPS = 300;

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + 3);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aCommitIsRefusedExactlyForTheViolationsThatItAdds(long seed) throws Exception {
        Random random = new Random(seed);
        int refused = 0;
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot generated = ConfigRoot.create(store, estate());
                ConfigRoot dynamic = ConfigRoot.builder(store).cacheBytes(0).load()) {
            generated.branch("side", "main");
            for (int step = 0; step < STEPS; step++) {
                ConfigRoot root = random.nextBoolean() ? generated : dynamic;
                ConfigBranch branch = random.nextInt(3) == 0 ? root.branch("side") : root;
                List<String> before = model(branch.refresh());
                boolean isIgnoring = random.nextInt(12) == 0;
                try (ConfigTransaction edits =
                        (isIgnoring ? branch.with(CommitOptions.standard().ignoreRules()) : branch).begin()) {
                    for (int i = random.nextInt(3); i >= 0; i--) {
                        edit(edits, random);
                    }
                    List<String> added = new ArrayList<>(model(edits));
                    before.forEach(added::remove);

                    List<String> found = described(refusal(edits::commit));

                    // A duplicate is reported at the changed nodes only; the model has it at the others too.
                    assertThat(found).as("step %s", step).isSubsetOf(added);
                    assertThat(isIgnoring ? List.of() : added)
                            .as("step %s", step)
                            .filteredOn(each -> !each.contains("unique"))
                            .isSubsetOf(found);
                    assertThat(found.isEmpty()).as("step %s: %s", step, added).isEqualTo(isIgnoring || added.isEmpty());
                    refused += found.isEmpty() ? 0 : 1;
                }
                assertThat(described(violations(branch.head())))
                        .as("step %s", step)
                        .containsExactlyInAnyOrderElementsOf(model(branch.head()));
                if (step % 60 == 59) {
                    generated.prune(Retention.lastCommits(1).grace(Duration.ZERO));
                    generated.collectGarbage();
                }
            }
        }
        assertThat(refused).isBetween(STEPS / 10, STEPS * 9 / 10);
    }

    private static void edit(ConfigTransaction edits, Random random) {
        String site = "/sites/" + (random.nextBoolean() ? "a" : "b");
        String name = "n" + random.nextInt(5);
        int vlan = 10 * (1 + random.nextInt(3));
        Port.Builder port = port(name)
                .setProfile(random.nextBoolean() ? "" : "n" + random.nextInt(5))
                .setAddress(random.nextBoolean() ? "" : "a" + random.nextInt(5))
                .setNote(Long.toString(random.nextLong()).repeat(20));
        if (random.nextInt(3) == 0) {
            port.addVlans(vlan);
        }
        switch (random.nextInt(10)) {
            case 0, 1 -> edits.put("/profiles/" + name, profile(name));
            case 2 -> remove(edits, "/profiles/" + name);
            case 3 ->
                edits.put(site + "/vlans/" + vlan, Vlan.newBuilder().setId(vlan).build());
            case 4 -> remove(edits, site + "/vlans/" + vlan);
            case 5 -> remove(edits, site + "/ports/" + name);
            case 6 -> remove(edits, site + "/spares/0");
            case 7 -> edits.add(site + "/spares", port.build());
            default -> edits.put(site + "/ports/" + name, port.build());
        }
    }

    private static void remove(ConfigTransaction edits, String path) {
        if (edits.exists(path)) {
            edits.remove(path);
        }
    }

    private static List<String> described(List<Violation> violations) {
        return violations.stream()
                .map(each -> each.path().replaceAll("spares/\\d+", "spares") + " " + each.rule() + " "
                        + String.valueOf(each.value()).replace("\"", ""))
                .toList();
    }

    private static List<String> model(ConfigView tree) throws InvalidProtocolBufferException {
        Estate estate = Estate.parseFrom(tree.get("/", -1).toByteString());
        List<String> violations = new ArrayList<>();
        for (Site site : estate.getSitesList()) {
            for (boolean isSpare : List.of(false, true)) {
                List<Port> ports = isSpare ? site.getSparesList() : site.getPortsList();
                for (Port port : ports) {
                    String path = "/sites/" + site.getName() + (isSpare ? "/spares" : "/ports/" + port.getName());
                    if (!port.getProfile().isEmpty()
                            && !estate.getProfilesList().contains(profile(port.getProfile()))) {
                        violations.add(path + " refers_to " + port.getProfile());
                    }
                    port.getVlansList().stream()
                            .filter(id -> site.getVlansList().stream().noneMatch(vlan -> vlan.getId() == id))
                            .forEach(id -> violations.add(path + " refers_to " + id));
                    long same = ports.stream()
                            .filter(other -> other.getAddress().equals(port.getAddress()))
                            .count();
                    if (!port.getAddress().isEmpty() && same > 1) {
                        violations.add(path + " unique " + port.getAddress());
                    }
                }
            }
        }
        return violations;
    }
}
