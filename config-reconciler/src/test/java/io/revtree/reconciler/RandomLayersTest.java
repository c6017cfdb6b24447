package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.ConfigTransaction;
import io.revtree.FieldPath;
import io.revtree.FoundNode;
import io.revtree.layered.Group;
import io.revtree.layered.Host;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random edits of random layers, beside a model that computes every host from the whole tree in JSON. */
class RandomLayersTest extends LayeredNets {

    private static final int GROUPS = 5;
    private static final Set<String> NOT_INHERITED = Set.of("name", "groups", "parents", "serial", "note");

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void valuesDifferencesAndCallsAreThoseOfTheModel(long seed) throws IOException {
        Random random = new Random(seed);
        boolean isDeep = seed % 2 == 0;
        ConfigRoot root = net(schema().inheritDeep(HOST, isDeep));
        IntStream.range(0, GROUPS)
                .forEach(i ->
                        root.add("/groups", Group.newBuilder().setName("g" + i).build()));
        Set<String> called = ConcurrentHashMap.newKeySet();
        closing(Reconciler.builder(root, "push", HOSTS, Host.class).start(target -> called.add(target.path())));
        await(() -> status(root).hasArrived());

        for (int step = 0; step < 60; step++) {
            ConfigSnapshot before = root.head();
            called.clear();
            try (ConfigTransaction transaction = root.begin()) {
                for (int edits = random.nextInt(3); edits >= 0; edits--) {
                    edit(random, transaction);
                }
                transaction.commit();
            }
            await(() -> status(root).hasArrived());

            ConfigSnapshot after = root.head();
            List<String> changed = new ArrayList<>();
            for (FoundNode host : after.effective().find(HOSTS).toList()) {
                assertThat(json(host.message()))
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(model(after, host.path(), isDeep));
                if (!json(host.message()).equals(model(before, host.path(), isDeep))) {
                    changed.add(host.path());
                    checkOrigins(after, host.path());
                }
            }
            assertThat(called).as("seed %d, step %d", seed, step).containsExactlyInAnyOrderElementsOf(changed);
            assertThat(root.diff(before.toString(), after.toString())
                            .effective()
                            .changes(HOSTS))
                    .extracting(ConfigChange::path)
                    .isEqualTo(changed);
        }
    }

    private static void checkOrigins(ConfigSnapshot state, String host) {
        for (LeafOrigin leaf : state.effective().blame(host, FieldPath.NODE)) {
            assertThat(state.getField(
                                    Objects.requireNonNullElse(leaf.layer(), host),
                                    leaf.field().toString())
                            .json())
                    .isEqualTo(state.effective()
                            .getField(host, leaf.field().toString())
                            .json());
        }
    }

    private static void edit(Random random, ConfigTransaction transaction) throws IOException {
        int group = random.nextInt(GROUPS);
        String path = oneOf(
                random,
                "/defaults",
                "/places/a",
                "/groups/g" + group,
                "/groups/g" + group,
                host(oneOf(random, "bare", "core", "own", "far")));
        JsonObject node = JsonParser.parseString(
                        "{mtu: %d, dns: [%s], ports: [%d], labels: {%s: '%s'}, ntp: {%s}, %s, vars: {a: %s}}"
                                .formatted(
                                        random.nextInt(3),
                                        oneOf(random, "a", "b", "a, b"),
                                        random.nextInt(2),
                                        oneOf(random, "a", "b", "''"),
                                        oneOf(random, "", "x"),
                                        oneOf(random, "", "burst: false", "server: x"),
                                        oneOf(random, "dhcp: false", "fixed: x"),
                                        free(random, 3)))
                .getAsJsonObject();
        node.keySet().removeIf(field -> random.nextBoolean());
        node.addProperty("name", path.substring(path.lastIndexOf('/') + 1));
        node.add("groups", groups(random, GROUPS));
        node.add("parents", groups(random, group));
        Message.Builder message = transaction.get(path).newBuilderForType();
        JsonFormat.parser().ignoringUnknownFields().merge(node.toString(), message);
        transaction.update(path, message.build());
    }

    private static JsonArray groups(Random random, int bound) {
        JsonArray names = new JsonArray();
        IntStream.range(0, bound == 0 ? 0 : random.nextInt(4)).forEach(i -> names.add("g" + random.nextInt(bound)));
        return names;
    }

    private static String free(Random random, int depth) {
        return depth == 0 || random.nextInt(3) == 0
                ? oneOf(random, "null", "1", "x", "[]", "[{a: 1}]", "[1, 2]", "{}")
                : "{%s: %s}".formatted(oneOf(random, "a", "b"), free(random, depth - 1));
    }

    private static String oneOf(Random random, String... texts) {
        return texts[random.nextInt(texts.length)];
    }

    private static JsonObject model(ConfigSnapshot state, String host, boolean isDeep) throws IOException {
        Set<String> layers = new LinkedHashSet<>(List.of("/defaults"));
        addGroups(state, state.get(host, Host.class).getGroupsList(), layers);
        layers.add(host.substring(0, host.indexOf("/hosts")));
        JsonObject all = new JsonObject();
        for (String layer : layers) {
            overlay(all, json(state.get(layer)), isDeep).keySet().removeAll(NOT_INHERITED);
        }
        return overlay(all, json(state.get(host)), isDeep);
    }

    private static void addGroups(ConfigSnapshot state, List<String> names, Set<String> layers) {
        for (String name : names) {
            addGroups(state, state.get("/groups/" + name, Group.class).getParentsList(), layers);
            layers.add("/groups/" + name);
        }
    }

    private static JsonObject overlay(JsonObject weaker, JsonObject stronger, boolean isDeep) {
        if (stronger.has("dhcp") || stronger.has("fixed")) {
            weaker.keySet().removeAll(Set.of("dhcp", "fixed"));
        }
        stronger.asMap()
                .forEach((name, value) -> weaker.add(
                        name,
                        isDeep && value instanceof JsonObject next && weaker.get(name) instanceof JsonObject old
                                ? overlay(old, next, true)
                                : value));
        return weaker;
    }

    private static JsonObject json(Message node) throws IOException {
        return JsonParser.parseString(JsonFormat.printer().print(node)).getAsJsonObject();
    }
}
