package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the effective values of random hosts with those of {@code ansible-inventory}, which reads the same files of variables. */
@Tag("ci")
class AnsibleParityTest {
    private static final int GROUPS = 40;
    private static final int HOSTS = 200;

    /** The variables that are not an object in one file and something else in another. */
    private static final String OF_ONE_KIND = "mtu up motd dns users ntp labels ports env password";

    @TempDir
    private Path folder;

    private final Random random = new Random();

    /** A group, whose depth is the length of its longest way to the group all. */
    private record InventoryGroup(
            String name, int depth, int priority, List<InventoryGroup> parents, JsonObject entry) {
        Stream<InventoryGroup> withAncestors() {
            return Stream.concat(Stream.of(this), parents.stream().flatMap(InventoryGroup::withAncestors));
        }
    }

    @ParameterizedTest(name = "hash_behaviour={0}, seed {1}")
    @CsvSource({"replace,1", "replace,2", "merge,3", "merge,4"})
    void effectiveValuesAreThoseOfAnsible(String behaviour, long seed) throws Exception {
        assumeThat(ShellSession.isInstalled("ansible-inventory"))
                .as("ansible-inventory is installed")
                .isTrue();
        random.setSeed(seed);
        InferShell shell = new InferShell(folder);
        writeInventory(shell.revtree);

        String schema = shell.adopt("host_vars group_vars --inherits /host_vars/*=/group_vars/all,member_of"
                        + " --map-at '/host_vars/* ports' --map-at '/host_vars/* nested'"
                        + (behaviour.equals("merge") ? " --inherit-deep /host_vars/*" : ""))
                .out();
        assertThat(schema)
                .contains(
                        "optional int32 mtu",
                        "repeated string dns",
                        "Ntp ntp",
                        "map<string, string> labels",
                        "map<string, Port> ports",
                        "map<string, google.protobuf.Value> nested",
                        "google.protobuf.Struct env",
                        "google.protobuf.Value extra");

        JsonObject expected = hostVariables(behaviour);
        assertThat(expected.size()).isEqualTo(HOSTS);
        JsonArray hosts = shell.effective("/host_vars").getAsJsonArray();
        assertThat(hosts).hasSize(HOSTS);
        for (JsonElement host : hosts) {
            String name = host.getAsJsonObject().get("name").getAsString();
            assertThat(host).as("%s with seed %d", name, seed).isEqualTo(expected.get(name));
        }
    }

    private JsonObject hostVariables(String behaviour) throws IOException, InterruptedException {
        Path settings = Files.writeString(folder.resolve("ansible.cfg"), "");
        ProgramRun run = ProgramRun.of(
                folder,
                List.of("ansible-inventory", "-i", "inventory.json", "--list"),
                Map.of(
                        "ANSIBLE_CONFIG",
                        settings.toString(),
                        "ANSIBLE_HASH_BEHAVIOUR",
                        behaviour,
                        "ANSIBLE_HOME",
                        folder.resolve("ansible").toString(),
                        "LC_ALL",
                        "C.UTF-8"));
        assertThat(run.code()).as(run.err()).isZero();
        return JsonParser.parseString(run.out())
                .getAsJsonObject()
                .getAsJsonObject("_meta")
                .getAsJsonObject("hostvars");
    }

    /** Writes nested groups for Ansible, and into each host the flat list of its groups. */
    private void writeInventory(CommandLineRun files) {
        JsonObject inventory = new JsonObject();
        List<InventoryGroup> groups = new ArrayList<>();
        // Ansible merges the other groups before it lays them over all, so an object of all would outlast a scalar
        // between two objects.
        files.file("group_vars/all.json", object(0, OF_ONE_KIND, this::variable).toString());
        for (int i = 0; i < GROUPS; i++) {
            String name = "g" + random.nextInt(100) + "_" + i;
            List<InventoryGroup> parents = i == 0 ? List.of() : some(groups, random.nextInt(3));
            int priority = random.nextInt(4) == 0 ? 2 : 1;
            JsonObject entry = JsonParser.parseString(
                            "{hosts: {}, children: {}, vars: {ansible_group_priority: " + priority + "}}")
                    .getAsJsonObject();
            inventory.add(name, entry);
            parents.forEach(parent -> parent.entry.getAsJsonObject("children").add(name, new JsonObject()));
            groups.add(new InventoryGroup(
                    name,
                    1 + parents.stream().mapToInt(InventoryGroup::depth).max().orElse(0),
                    priority,
                    parents,
                    entry));
            files.file("group_vars/" + name + ".json", variables().toString());
        }
        for (int i = 0; i < HOSTS; i++) {
            String name = "h" + i;
            List<InventoryGroup> direct = some(groups, 1 + random.nextInt(3));
            direct.forEach(group -> group.entry.getAsJsonObject("hosts").add(name, new JsonObject()));
            JsonArray flat = new JsonArray();
            direct.stream()
                    .flatMap(InventoryGroup::withAncestors)
                    .sorted(Comparator.comparingInt(InventoryGroup::depth)
                            .thenComparingInt(InventoryGroup::priority)
                            .thenComparing(InventoryGroup::name))
                    .map(InventoryGroup::name)
                    .distinct()
                    .forEach(flat::add);
            JsonObject own = variables();
            own.addProperty("name", name);
            own.add("member_of", flat);
            files.file("host_vars/" + name + ".json", own.toString());
        }
        files.file("inventory.json", inventory.toString());
    }

    private <T> List<T> some(List<T> all, int count) {
        return random.ints(count, 0, all.size()).distinct().mapToObj(all::get).toList();
    }

    private JsonObject variables() {
        return object(0, OF_ONE_KIND + " nested extra", this::variable);
    }

    /** Returns a value for a name. Zeros, false, empty texts and empty objects occur, but no nulls or empty lists. */
    private JsonElement variable(String name) {
        return switch (name) {
            case "mtu", "poll" -> new JsonPrimitive(random.nextInt(4));
            case "up" -> new JsonPrimitive(random.nextBoolean());
            case "dns" -> list(this::text);
            case "users" -> list(() -> object(1, "login up", this::variable));
            case "ntp" -> object(0, "server poll source labels dns password", this::variable);
            case "source" -> object(0, "address up", this::variable);
            case "labels" -> object(1, "a b c d", key -> text());
            case "ports" -> object(1, "eth0 eth1 eth2", key -> object(0, "mtu up labels", this::variable));
            case "nested" -> object(1, "a b c", key -> freeJson(2));
            case "env" -> object(0, "a b c", key -> text());
            case "extra" -> freeJson(3);
            default -> text();
        };
    }

    private JsonElement freeJson(int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 10)) {
            case 0 -> text();
            case 1 -> variable("mtu");
            case 2 -> variable("up");
            case 3 -> list(() -> freeJson(depth - 1));
            default -> object(0, "a b c", key -> freeJson(depth - 1));
        };
    }

    private JsonElement text() {
        return new JsonPrimitive(random.nextInt(5) == 0 ? "" : "t" + random.nextInt(1000));
    }

    private JsonArray list(Supplier<JsonElement> element) {
        JsonArray list = new JsonArray();
        Stream.generate(element).limit(1L + random.nextInt(3)).forEach(list::add);
        return list;
    }

    private JsonObject object(int membersMin, String names, Function<String, JsonElement> value) {
        List<String> all = List.of(names.split(" ", -1));
        JsonObject object = new JsonObject();
        some(all, membersMin + random.nextInt(all.size() + 1)).forEach(name -> object.add(name, value.apply(name)));
        return object;
    }
}
