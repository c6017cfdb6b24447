package io.revtree.reconciler.differential;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigTransaction;
import io.revtree.MergeChoice;
import io.revtree.PreparedCommit;
import io.revtree.Region;
import io.revtree.reconciler.differential.ScriptedDevices.Harm;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** The commits of a history's users. */
final class UserCommits {

    private final ScriptWorld world;
    private int lastValue = 10;

    /** The paths that the running script has still to edit, and its author, its field and its harmful value, if any. */
    private final Deque<String> scriptPaths = new ArrayDeque<>();

    private String scriptAuthor = "";
    private String scriptField = "";
    private int scriptHarm;

    /** The commits of the last script that are not reverted, the oldest first. */
    private final Deque<Commit> scriptCommits = new ArrayDeque<>();

    private final Harm usualHarm;

    /** The nodes and fields that have got harmful values. */
    private final List<Map.Entry<String, String>> harmed = new ArrayList<>();

    UserCommits(ScriptWorld world) {
        this.world = world;
        this.usualHarm = world.any(Harm.REFUSED, Harm.FAILS, Harm.SICKENS, Harm.CUTS_OFF, Harm.CUTS_OFF);
    }

    /** Edits one switch, some, or all; they get one value, or each its own. */
    void editSwitches() {
        int percent = world.any(0, 0, 30, 60, 100);
        List<String> paths = percent == 0
                ? List.of(world.anyTarget())
                : world.targets().stream().filter(path -> world.chance(percent)).toList();
        String field = anyField();
        boolean isShared = world.chance(65);
        int shared = anyValue();
        List<Consumer<ConfigTransaction>> edits = new ArrayList<>();
        paths.forEach(path -> edits.add(set(path, field, isShared ? shared : anyValue())));
        if (world.chance(15)) {
            edits.add(world.chance(50) ? anySharedEdit() : set(world.anyTarget(), anyField(), anyValue()));
        }
        commit(anyAuthor(), edits);
    }

    void editSharedNodes() {
        commit(anyAuthor(), world.chance(25) ? List.of(anySharedEdit(), anySharedEdit()) : List.of(anySharedEdit()));
    }

    private Consumer<ConfigTransaction> anySharedEdit() {
        String profile = "/profiles/p" + world.any(0, 0, 1, 1, 2);
        return switch (world.random.nextInt(12)) {
            case 0 -> set("/", "note", anyValue());
            case 1 -> set("/" + world.schema.settings(), "banner", anyValue());
            case 2 -> set("/sites/" + world.any("a", "b"), "mtu", anyValue());
            case 3 -> {
                world.transcript.action("add or remove /profiles/p3");
                yield edit -> {
                    if (edit.exists("/profiles/p3")) {
                        edit.remove("/profiles/p3");
                    } else {
                        edit.put(
                                "/profiles/p3",
                                FleetSchema.merged(edit.get(profile).newBuilderForType(), "name: 'p3'"));
                    }
                };
            }
            case 4 ->
                set(
                        profile,
                        world.schema.has(FleetSchema.Variation.NEW_FIELD_OF_PROFILE) ? "bonus" : "speed",
                        anyValue());
            case 5 -> set(profile, "password", anyValue());
            default -> set(profile, "mtu", anyValue());
        };
    }

    /** Gives a field that has got a harmful value another one, at one node or at all. */
    void correct() {
        if (harmed.isEmpty()) {
            editSwitches();
            return;
        }
        String field = harmed.get(harmed.size() - 1).getValue();
        boolean isForAll = world.chance(75);
        int value = world.chance(35) ? 1 : ++lastValue;
        List<String> targets = world.targets();
        List<Consumer<ConfigTransaction>> edits = new ArrayList<>();
        for (Map.Entry<String, String> place : List.copyOf(harmed)) {
            if (place.getValue().equals(field) && (isForAll || edits.isEmpty())) {
                harmed.remove(place);
                if (targets.contains(place.getKey()) || !place.getKey().contains("/switches/")) {
                    edits.add(set(place.getKey(), field, value));
                }
            }
        }
        commit(anyAuthor(), edits);
    }

    /** Makes the next commits of a script that gives each switch a value of its own. */
    void runScript() {
        if (scriptPaths.isEmpty()) {
            world.targets().stream().limit(world.any(3, 5, 8)).forEach(scriptPaths::add);
            scriptCommits.clear();
            scriptAuthor = world.chance(60) ? "cron" : anyAuthor();
            scriptField = world.any("password", "password", "vlan");
            scriptHarm = world.has(Feature.HARMFUL_VALUES) && world.chance(55) ? anyHarm() : 0;
        }
        for (int left = world.any(1, 2, 8); left > 0 && !scriptPaths.isEmpty(); left--) {
            commit(scriptAuthor, List.of(set(scriptPaths.remove(), scriptField, 10_000 * ++lastValue + scriptHarm)));
            scriptCommits.addAll(world.newest(1));
        }
    }

    /** Reverts the oldest commit of the last script, which is mostly that of its canary, or all of them. */
    void revertScript() {
        for (int left = world.any(1, 1, 1, 8); left > 0 && !scriptCommits.isEmpty(); left--) {
            revert(scriptCommits.remove());
        }
    }

    void revert() {
        List<Commit> newest = world.newest(world.any(1, 1, 1, 3, 8));
        (world.chance(15) ? newest : List.of(world.anyOf(newest))).forEach(this::revert);
    }

    private void revert(Commit commit) {
        world.transcript.action("revert", commit.sequence());
        submit(anyAuthor(), branch -> branch.prepareRevert(commit.id().toString(), conflict -> MergeChoice.THEIRS));
    }

    void addOrRemove() {
        List<String> targets = world.targets();
        List<String> vacant =
                world.places.stream().filter(place -> !targets.contains(place)).toList();
        List<Consumer<ConfigTransaction>> edits = new ArrayList<>();
        if (world.chance(world.has(Feature.BRAKES) ? 35 : 5)) {
            targets.stream().filter(path -> world.chance(80)).forEach(path -> edits.add(remove(path)));
        } else if (!vacant.isEmpty() && world.chance(60)) {
            boolean isForAll = world.chance(30);
            (isForAll ? vacant : List.of(world.anyOf(vacant))).forEach(path -> edits.add(add(path)));
            if (world.chance(25)) {
                edits.add(remove(world.anyTarget()));
            }
        } else {
            edits.add(remove(world.anyTarget()));
        }
        commit(anyAuthor(), edits);
    }

    private Consumer<ConfigTransaction> remove(String path) {
        world.transcript.action("remove", path);
        return edit -> edit.remove(path);
    }

    private Consumer<ConfigTransaction> add(String path) {
        String text = "name: '%s' profile: 'p%d' address: '%s' mtu: %d"
                .formatted(
                        path.substring(path.lastIndexOf('/') + 1), world.random.nextInt(3), anyAddress(), anyValue());
        world.transcript.action("add", path, text);
        return edit -> edit.put(
                path,
                FleetSchema.merged(
                        DynamicMessage.newBuilder(world.branch()
                                .head()
                                .schema()
                                .typesOf(ScriptWorld.PATTERN)
                                .get(0)),
                        text));
    }

    private String anyAddress() {
        return "h" + world.random.nextInt(world.places.size());
    }

    /** Moves a switch or a site, or swaps two switches by three moves. */
    void move() {
        List<String> targets = world.targets();
        String from = world.anyTarget();
        String spare = anySibling(
                from,
                world.places.stream().filter(place -> !targets.contains(place)).toList());
        switch (world.random.nextInt(12)) {
            case 0 -> {
                boolean isThere = world.branch().exists("/sites/b");
                move(isThere ? "/sites/b" : "/sites/c", isThere ? "/sites/c" : "/sites/b");
            }
            case 1 -> {
                boolean isThere = world.branch().exists("/profiles/p1");
                move(isThere ? "/profiles/p1" : "/profiles/p4", isThere ? "/profiles/p4" : "/profiles/p1");
            }
            case 2, 3 -> {
                String other = anySibling(from, targets);
                move(from, spare);
                move(other, from);
                move(spare, other);
            }
            case 4 -> {
                move(from, spare);
                commit(anyAuthor(), List.of(world.chance(50) ? remove(spare) : add(from)));
            }
            default -> move(from, spare);
        }
    }

    /** Moves a switch, and changes both of its paths again while the calls of that move are under way. */
    void interruptMove(Runnable round) {
        String from = world.anyTarget();
        String to = anySibling(from, List.of());
        move(from, to);
        for (int left = world.any(1, 2, 3); left > 0; left--) {
            for (int rounds = world.any(0, 1, 2, 3); rounds > 0; rounds--) {
                round.run();
            }
            switch (world.random.nextInt(6)) {
                case 0, 1 -> commit(anyAuthor(), List.of(remove(to)));
                case 2 -> move(to, from);
                case 3 -> move(anySibling(to, world.targets()), world.any(from, to));
                case 4 -> commit(anyAuthor(), List.of(add(world.any(from, to))));
                default -> world.newest(1).forEach(this::revert);
            }
        }
    }

    /** Returns one of some paths that is in the container of a target, or else a new one there. */
    private String anySibling(String target, List<String> paths) {
        String container = target.substring(0, target.lastIndexOf('/') + 1);
        List<String> siblings = paths.stream()
                .filter(path -> path.startsWith(container) && !path.equals(target))
                .toList();
        return siblings.isEmpty() ? container + "spare" : world.anyOf(siblings);
    }

    private void move(String from, String to) {
        world.transcript.action("move", from, to);
        submit(anyAuthor(), branch -> branch.prepare(edit -> edit.move(from, to)));
    }

    /** Gives a switch the address of another one, or swaps two addresses. */
    void readdress() {
        String one = world.anyTarget();
        String other = world.anyTarget();
        String address = world.chance(10) ? "" : anyAddress();
        boolean swaps = world.chance(40);
        world.transcript.action("address of", one, swaps ? "swapped with " + other : address);
        commit(anyAuthor(), List.of(edit -> {
            Message first = edit.get(one);
            FieldDescriptor field = first.getDescriptorForType().findFieldByName("address");
            edit.setField(one, "address", swaps ? edit.get(other).getField(field) : address);
            if (swaps) {
                edit.setField(other, "address", first.getField(field));
            }
        }));
    }

    /** Makes commits on another branch, and merges it. */
    void merge() {
        String name = "topic" + ++lastValue;
        ConfigBranch topic =
                world.shell.branch(name, world.anyOf(world.newest(3)).id().toString());
        topic.transactVoid(set(world.anyTarget(), anyField(), anyValue()).andThen(anySharedEdit()));
        if (world.has(Feature.MOVES)) {
            String from = world.anyTarget();
            world.transcript.attempt(() -> topic.move(from, anySibling(from, List.of())));
        }
        world.strayCommits.add(topic.head().commit());
        submit(anyAuthor(), branch -> branch.prepareMerge(name, conflict -> MergeChoice.THEIRS));
        world.shell.deleteBranch(name, Duration.ZERO);
    }

    private String anyAuthor() {
        return world.any("anna", "anna", "ben", "cron");
    }

    private String anyField() {
        if (world.schema.has(FleetSchema.Variation.NEW_FIELD_OF_SWITCH) && world.chance(30)) {
            return "extra";
        }
        if (world.has(Feature.FREE_JSON) && world.chance(35)) {
            return "vars";
        }
        return world.chance(50)
                ? "vlan"
                : world.any(
                        "mtu",
                        "mtu",
                        "password",
                        "profile",
                        "ring",
                        "tier",
                        "labels",
                        "dns",
                        "ntp",
                        "peers",
                        "ports",
                        "ports");
    }

    private int anyHarm() {
        return (world.chance(70) ? usualHarm : world.any(Harm.REFUSED, Harm.FAILS, Harm.SICKENS, Harm.CUTS_OFF)).value;
    }

    private int anyValue() {
        if (world.has(Feature.HARMFUL_VALUES) && world.chance(25)) {
            return anyHarm();
        }
        return world.chance(40) ? world.random.nextInt(4) : ++lastValue;
    }

    private Consumer<ConfigTransaction> set(String path, String name, int value) {
        world.transcript.action("set", path, name, value);
        if (Harm.of(Integer.toString(value)) != Harm.NONE) {
            harmed.add(Map.entry(path, name));
        }
        boolean keepsElements = world.chance(50);
        int key = world.random.nextInt(2);
        if (name.equals("ports")) {
            String port = path + "/ports/" + (key + 1);
            return edit -> {
                if (value == 0 && edit.exists(port)) {
                    edit.remove(port);
                    return;
                }
                Descriptor type = edit.get(path)
                        .getDescriptorForType()
                        .findFieldByName(name)
                        .getMessageType();
                edit.put(
                        port,
                        FleetSchema.merged(
                                DynamicMessage.newBuilder(type), "number: " + (key + 1) + " vlan: " + value));
            };
        }
        return edit -> {
            Message.Builder node = edit.get(path).toBuilder();
            String stored = name.equals("ntp") && world.schema.has(FleetSchema.Variation.RENAMED_FIELD) ? "time" : name;
            FieldDescriptor field = node.getDescriptorForType().findFieldByName(stored);
            if (field == null) {
                return; // a migration has dropped it
            }
            if (!field.isRepeated() || !keepsElements) {
                node.clearField(field);
            }
            String text = switch (name) {
                case "profile" -> "'p" + value % 3 + "'";
                case "tier" -> Integer.toString(value % 3);
                case "vars" -> "{ fields { key: '" + (key == 0 ? "a" : "c") + "' value { " + json(value) + " } } }";
                case "ring" -> Integer.toString(value % 4);
                case "labels" -> "{ key: 'k" + key + "' value: '" + value + "' }";
                case "ntp", "peers" -> "{ server: 'n" + key + "' interval: " + value + " }";
                default -> field.getType() == FieldDescriptor.Type.STRING ? "'" + value + "'" : Integer.toString(value);
            };
            edit.update(path, FleetSchema.merged(node, value == 0 ? "" : stored + ": " + text));
        };
    }

    /** Returns a value of free JSON, whose shape depends on the number. */
    private static String json(int value) {
        String leaf = "string_value: '" + value + "'";
        return switch (value % 5) {
            case 0 -> leaf;
            case 1 -> "list_value { " + ("values { " + leaf + " } ").repeat(value % 2 == 0 ? 2 : 40) + "}";
            case 2 ->
                "struct_value { fields { key: '" + "k".repeat(value % 2 == 0 ? 1 : 320) + "' value { " + leaf
                        + " } } }";
            default ->
                "struct_value { fields { key: 'b' value { string_value: '" + value + "y".repeat(value % 2 * 50)
                        + "' } } }";
        };
    }

    private void commit(String author, List<Consumer<ConfigTransaction>> edits) {
        submit(author, branch -> branch.prepare(transaction -> edits.forEach(edit -> edit.accept(transaction))));
    }

    private void submit(String author, Function<ConfigBranch, PreparedCommit> change) {
        CommitOptions options = CommitOptions.standard().author(author);
        Deadline deadline = world.has(Feature.DEADLINES) && world.chance(50)
                ? new Deadline(Duration.ofMinutes(world.any(1, 5, 20, 120)), world.chance(80) ? ScriptWorld.NAME : null)
                : null;
        world.transcript.action("commit by", author, deadline == null ? "" : deadline);
        if (world.chance(30)) {
            Region readable = StatusQuestions.anyRegion(world);
            world.transcript.attempt(() -> world.transcript.answer(
                    "reach", world.adapter.reach(world.shell, world.branch(), readable, change)));
        }
        world.transcript.attempt(() -> {
            var _ = change.apply(world.branch().with(deadline == null ? options : options.deadline(deadline)))
                    .submit();
            Commit head = world.branch().head().commit();
            world.transcript.answer("head", head.sequence(), head.id());
        });
    }
}
