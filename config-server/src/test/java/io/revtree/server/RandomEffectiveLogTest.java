package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.LogQuery;
import io.revtree.Schema;
import io.revtree.service.TreeService;
import io.revtree.service.access.Access;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Audit;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the effective log with layers of layers, in histories that are long enough for the index. */
class RandomEffectiveLogTest {
    private static final long SEED = Long.getLong("revtree.seed", 1);
    private static final Descriptor ROOT = EstateTree.root("""
            Root: defaults=1:Defaults groups=2:Group* sites=3:Site* counter=4:int
            Defaults: vlan=1:int?
            Group: id=1 mtu=2:int? base=3
            Site: id=1 speed=2:int? hosts=3:Host*
            Host: id=1 mtu=2:int? vlan=3:int? speed=4:int? group=5""");
    private static final int BASES = 20;

    private final KvStore store = ServedNetwork.memory();
    private ConfigRoot root;

    RandomEffectiveLogTest() throws TextFormat.ParseException {
        Message.Builder content = DynamicMessage.newBuilder(ROOT);
        for (int i = 0; i < BASES; i++) {
            TextFormat.merge("groups { id: 'b%d' mtu: 1 }".formatted(i), content);
        }
        TextFormat.merge("""
                defaults { vlan: 1 }
                groups { id: "g0" base: "b0" } groups { id: "g1" base: "b1" }
                sites { id: "s" hosts { id: "h0" group: "g0" } hosts { id: "h1" group: "g1" } }""", content);
        root = ConfigRoot.builder(store, schema("/defaults", "..", "group")).create(content.build());
    }

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private static Schema schema(String... layers) {
        return Schema.builder(ROOT)
                .child("estate.Root.defaults")
                .child("estate.Root.groups", "id")
                .child("estate.Root.sites", "id")
                .child("estate.Site.hosts", "id")
                .rules()
                .refersTo("estate.Host.group", "/groups")
                .refersTo("estate.Group.base", "/groups")
                .inherits("estate.Group", "base")
                .inherits("estate.Host", layers)
                .build();
    }

    private void inherit(String... layers) {
        root.close();
        root = ConfigRoot.builder(store, schema(layers)).open(DynamicMessage.getDefaultInstance(ROOT));
        root.upgradeSchema("other layers");
    }

    private void edit(Random random, int commits) {
        for (int i = 0; i < commits; i++) {
            int value = random.nextInt(1000);
            String base = "b" + random.nextInt(BASES);
            switch (random.nextInt(40)) {
                case 0 -> root.setField("/defaults", "vlan", value);
                case 1 -> root.setField("/sites/s", "speed", value);
                case 2 -> root.setField("/groups/g" + random.nextInt(2), "base", base);
                case 3 -> root.setField("/sites/s/hosts/h0", "group", "g" + random.nextInt(2));
                case 4 -> root.setField("/sites/s/hosts/h1", "vlan", value);
                case 5, 6, 7, 8, 9 -> root.setField("/", "counter", value);
                default -> root.setField("/groups/" + base, "mtu", value);
            }
        }
    }

    private static List<Commit> log(TreeService caller, String path) {
        try (Stream<Commit> commits = caller.at("main").effective().log(LogQuery.ALL.withPath(path))) {
            return commits.toList();
        }
    }

    @Test
    void theLogHasTheCommitsAfterWhichAnEffectiveReadDiffers() {
        Random random = new Random(SEED);
        edit(random, 100);
        inherit("group");
        edit(random, 20);
        inherit("/defaults", "..", "group");
        edit(random, 450);
        List<Commit> all = root.head().log().toList();

        for (String path : List.of("/sites/s/hosts/h0", "/sites/s/hosts", "/sites/s", "/groups/g1")) {
            List<Object> states = all.stream()
                    .map(commit -> root.at(commit.id().toString()).effective())
                    .<Object>map(state -> path.endsWith("hosts")
                            ? state.find(path + "/*")
                                    .map(node -> node.message())
                                    .toList()
                            : state.get(path, -1))
                    .toList();
            List<Commit> expected = IntStream.range(0, all.size())
                    .filter(i -> i + 1 == all.size() || !states.get(i).equals(states.get(i + 1)))
                    .mapToObj(all::get)
                    .toList();

            assertThat(log(new RootService(root, false), path))
                    .as("%s with seed %d", path, SEED)
                    .isEqualTo(expected);
        }
    }

    @Test
    void aFormerHiddenLayerOfALayerIsRefusedEvenIfItsValuesWereTheSame() {
        root.setField("/groups/g0", "base", "b1");
        AccessPolicy policy = caller -> Stream.of("/sites/**", "/defaults", "/groups/g0", "/groups/g1", "/groups/b1")
                .map(Grant::reading)
                .toList();
        TreeService ann = new RootService(root, false)
                .as(new Access(root, () -> policy, who -> who)
                        .permit(new Identity("ann", Identity.Ceiling.READ), Audit.NONE));

        assertThat(log(ann, "/sites/s/hosts/h1")).hasSize(1);
        for (String path : List.of("/sites/s/hosts/h0", "/sites/s/hosts", "/sites")) {
            assertThatThrownBy(() -> log(ann, path)).as(path).hasMessageStartingWith("ann may not read /groups/b0");
        }
    }
}
