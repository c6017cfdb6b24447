package io.revtree.server;

import static io.revtree.server.EstateTree.above;
import static io.revtree.server.EstateTree.last;

import com.google.protobuf.Any;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.internal.bridge.Bridge;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.service.request.AdviceCode;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One random request of a line of the table. Its variables are about one node, which is mostly one that the caller has a right to. */
final class RequestDraw {

    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");

    private final Random random;
    private final RandomRules rules;
    private final TwinHistories histories;
    private final Twin twin;
    private final RequestLine line;
    private final Map<String, Message> nodes;
    private final List<String> branches;
    private final String target;
    private final String node;
    private final String aboveNode;

    RequestDraw(Random random, RandomRules rules, TwinHistories histories, Twin twin, RequestLine line) {
        this.random = random;
        this.rules = rules;
        this.histories = histories;
        this.twin = twin;
        this.line = line;
        this.branches = List.copyOf(twin.root().branches().keySet());
        boolean hasBranch =
                line.parameters().stream().anyMatch(each -> each.getValue().equals("$target"));
        this.target = hasBranch && random.nextBoolean() ? RandomRules.pick(random, branches) : "main";
        this.nodes = twin.nodes(target);
        this.node = node(path -> !path.equals("/"));
        this.aboveNode = RandomRules.pick(random, EstateTree.ancestors(node));
    }

    RequestLine request() {
        List<Map.Entry<String, String>> parameters = new ArrayList<>();
        for (Map.Entry<String, String> each : line.parameters()) {
            String name = each.getKey().replace("?", "");
            String value = name.equals(each.getKey()) || random.nextBoolean() ? filled(each.getValue()) : "";
            if (!value.isEmpty()) {
                parameters.add(Map.entry(name, value));
            }
        }
        return new RequestLine(line.kind(), line.method(), filled(line.path()), parameters);
    }

    private String filled(String choices) {
        return VARIABLE.matcher(pick(choices.split("\\|", -1)))
                .replaceAll(found -> Matcher.quoteReplacement(variable(found.group(1))));
    }

    private String variable(String name) {
        return switch (name) {
            case "node" -> node;
            case "switch" -> node(path -> last(above(path)).equals("switches"));
            case "above" -> aboveNode;
            case "container" -> container();
            case "place" -> pick(node, node, container(), aboveNode, mistyped());
            case "sibling" -> sibling();
            case "key" -> last(node);
            case "pattern" -> RandomRules.pattern(random, node);
            case "branch" -> RandomRules.pick(random, branches);
            case "target" -> target.equals("main") ? pick("", "", target) : target;
            case "proposal" -> proposal();
            case "change" -> "<change>";
            case "seldomTrue" -> seldom("true");
            case "refName" -> pick("team/new", "team/new2", "new", "other", "v1", "team/x", "main");
            case "commit" -> twin.name(RandomRules.pick(random, twin.commits()));
            case "base" -> twin.name(RandomRules.pick(random, twin.firstParents(target)));
            case "waiting" -> waiting();
            case "transaction" ->
                "<transaction-" + random.nextInt(twin.commits().size()) + ">";
            case "rev" -> filled("$commit|$commit|$branch|v1|v2|main~1|main~3");
            case "time" ->
                Twin.SetClock.START.plusSeconds(60L * random.nextInt(50)).toString();
            case "reconciler" -> pick("push", "push", "spare");
            case "code" -> "<code>";
            case "etag" -> etag();
            case "seldomChange" -> seldom("0".repeat(64));
            case "seldomHour" -> seldom("10h");
            case "seldomSeconds" -> seldom("36000s");
            case "codes" -> String.join(",", AdviceCode.names(List.of(AdviceCode.values())));
            case "seldomCodes" -> seldom(variable("codes"));
            case "outdated" -> replacement(outdated());
            case "grpcOutdated" ->
                "{\"path\": %s, \"put_all\": %s}".formatted(quoted(node), json(Any.pack(outdated())));
            case "emptied" -> replacement(EstateTree.keyOnly(node));
            case "misread" ->
                "{\"edits\": [%s]}"
                        .formatted(edit(
                                "assign",
                                variable("switch"),
                                "value",
                                pick("[\"password=\"]", "[\"note=\"]", "[\"note=null\"]")));
            case "own" -> json(histories.value(node, false));
            case "patch" -> pick("{\"note\": \"blue\"}", "{\"size\": 1}", "{\"size\": null}");
            case "deep" -> json(EstateTree.joined(node, edited()));
            case "seenAbove" -> json(EstateTree.joined(aboveNode, edited()));
            case "newChild" -> json(EstateTree.keyOnly(sibling()));
            case "edits" -> edits();
            case "extension" -> extension();
            case "move" -> "{\"edits\": [%s]}".formatted(edit("move", node, "to", quoted(pick(sibling(), cousin()))));
            case "replace" ->
                "{\"edits\": [%s]}".formatted(edit("replace", container(), "value", filled("[$deep]|[]")));
            case "bulk" ->
                "{\"edits\": [{%s, \"path\": %s, \"where\": [%s]}]}"
                        .formatted(
                                pick("\"op\": \"remove\"", "\"op\": \"assign\", \"value\": [\"size=2\"]"),
                                quoted(pick(node, variable("pattern"))),
                                quoted(pick("size>0", "size!=1")));
            case "table" ->
                "{\"pattern\": %s%s}"
                        .formatted(
                                quoted(variable("pattern")),
                                pick("", ", \"where\": [\"size<2\"]", ", \"paths\": [" + quoted(node) + "]"));
            case "folder" -> folder();
            case "grpcFile" ->
                "{\"path\": %s, \"value\": %s}"
                        .formatted(quoted(node), json(Any.pack(EstateTree.joined(node, edited()))));
            case "grpcEdit" -> grpcEdit();
            case "grpcCondition" -> "{\"path\": %s}".formatted(quoted(variable("place")));
            default -> throw new IllegalArgumentException("the table has an unknown variable: " + name);
        };
    }

    private String pick(String... choices) {
        return RandomRules.pick(random, List.of(choices));
    }

    private String seldom(String value) {
        return random.nextInt(5) == 0 ? value : "";
    }

    private String node(Predicate<String> kind) {
        List<String> all = EstateTree.UNMARKED.stream().filter(kind).toList();
        Predicate<String> right =
                line.kind() == RequestLine.Kind.READ ? rules::mayRead : path -> rules.mayWrite(target, path);
        Predicate<String> preferred = switch (random.nextInt(8)) {
            case 0, 1 -> path -> true;
            case 2 -> rules::mayRead;
            case 3 -> right;
            default -> right.and(nodes::containsKey);
        };
        List<String> some = all.stream().filter(preferred).toList();
        return RandomRules.pick(random, some.isEmpty() ? all : some);
    }

    private String container() {
        return last(node).equals("settings") ? "/sites" : above(node);
    }

    /** Returns a path that is nearly right, for which an error can suggest a neighbour. */
    private String mistyped() {
        return pick(node + "x", container() + "/HIDEOU", container() + "/s2");
    }

    private String sibling() {
        return switch (last(above(node))) {
            case "ports" -> above(node) + "/2";
            case "links" -> above(node) + "/r2,4";
            case "sites", "switches", "profiles", "groups" -> above(node) + "/new";
            default -> node;
        };
    }

    /** Returns another place for a node of the same type. */
    private String cousin() {
        return node(path -> EstateTree.type(path).equals(EstateTree.type(node)));
    }

    private String waiting() {
        List<String> waiting = twin.commits().stream()
                .filter(commit -> twin.waiting().containsKey(commit.id()))
                .map(twin::name)
                .toList();
        return waiting.isEmpty() ? variable("commit") : RandomRules.pick(random, waiting);
    }

    private String proposal() {
        List<Long> open = Bridge.CORE.proposalRecords(twin.root()).list().stream()
                .filter(entry -> entry.getState() == Entry.State.OPEN)
                .map(Entry::getId)
                .toList();
        return Long.toString(
                open.isEmpty() || random.nextInt(5) == 0 ? random.nextLong(1, 8) : RandomRules.pick(random, open));
    }

    private String etag() {
        RequestLine read = RequestLine.of("GET /v1/tree" + node);
        return twin.send(RandomRules.CALLER, read)
                .text()
                .lines()
                .filter(header -> header.startsWith("etag: "))
                .map(header -> header.substring("etag: ".length()))
                .findFirst()
                .orElse("");
    }

    /** Returns the readable nodes with the keys above them, after some edits. */
    private SortedMap<String, Message> edited() {
        SortedMap<String, Message> seen = new TreeMap<>(nodes);
        seen.keySet().removeIf(path -> !rules.mayRead(path));
        seen.put(node, histories.value(node, false));
        if (random.nextInt(3) == 0) {
            String gone = node(path -> !path.equals("/"));
            seen.keySet().removeIf(path -> EstateTree.isWithin(path, gone));
        }
        return withKeysAbove(seen);
    }

    private static SortedMap<String, Message> withKeysAbove(SortedMap<String, Message> seen) {
        for (String path : List.copyOf(seen.keySet())) {
            EstateTree.ancestors(path).forEach(above -> seen.computeIfAbsent(above, EstateTree::keyOnly));
        }
        return seen;
    }

    /** Returns the readable part of a subtree as a recent commit had it. */
    private Message outdated() {
        List<Commit> commits = twin.firstParents(target);
        SortedMap<String, Message> seen = new TreeMap<>(
                twin.nodes(commits.get(random.nextInt(1, commits.size() - 1)).id()));
        seen.keySet().removeIf(path -> !rules.mayRead(path));
        return EstateTree.joined(node, withKeysAbove(seen));
    }

    private String replacement(Message subtree) {
        return "{\"edits\": [{\"op\": \"put\", \"path\": %s, \"depth\": \"all\", \"value\": %s}]}"
                .formatted(quoted(node), json(subtree));
    }

    private String edits() {
        String other = node(path -> true);
        String first = pick(
                edit("put", node, "value", variable("own")),
                edit("patch", node, "value", variable("patch")),
                edit("add", container(), "value", variable("newChild")),
                edit("remove", node, "depth", "\"all\""));
        String second = pick("", "", "," + edit("assign", other, "value", "[\"size=2\"]"));
        String condition = pick(
                "",
                "",
                quoted(variable("place")),
                "{\"path\": %s, \"exists\": %s}".formatted(quoted(variable("place")), random.nextBoolean()));
        String base = filled("|, \"base\": \"$base\"");
        return "{\"edits\": [%s%s], \"require\": [%s]%s}".formatted(first, second, condition, base);
    }

    /** Returns the stored schema with a further field, and some edits of the head. */
    private String extension() {
        FileDescriptorSet.Builder files = twin.root().head().schema().files().toBuilder();
        DescriptorProto.Builder type = RandomRules.pick(
                random,
                files.getFileBuilderList().stream()
                        .filter(file -> file.getPackage().equals("estate"))
                        .flatMap(file -> file.getMessageTypeBuilderList().stream())
                        .toList());
        String name = "extra" + type.getFieldCount();
        type.addFieldBuilder()
                .setName(name)
                .setNumber(100 + type.getFieldCount())
                .setType(FieldDescriptorProto.Type.TYPE_STRING)
                .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL)
                .setProto3Optional(true)
                .setOneofIndex(type.getOneofDeclCount());
        type.addOneofDeclBuilder().setName("_" + name);
        return "{\"files\": \"%s\", \"base\": \"%s\", \"edits\": [%s]}"
                .formatted(
                        Base64.getEncoder().encodeToString(files.build().toByteArray()),
                        twin.name(twin.firstParents("main").get(0)),
                        pick(
                                "",
                                edit("put", node, "value", variable("own")),
                                edit("patch", node, "value", variable("patch")),
                                edit("add", container(), "value", variable("newChild")),
                                edit("replace", container(), "value", filled("[$deep]|[]")),
                                edit("move", node, "to", quoted(sibling())),
                                edit("remove", node, "depth", "\"all\"")));
    }

    private static String edit(String op, String path, String member, String value) {
        return "{\"op\": \"%s\", \"path\": \"%s\", \"%s\": %s}".formatted(op, path, member, value);
    }

    private String grpcEdit() {
        String edit = pick(
                "\"put\": " + json(Any.pack(histories.value(node, false))),
                "\"put_all\": " + json(Any.pack(EstateTree.joined(node, edited()))),
                "\"assign\": {\"values\": [\"size=2\"]}",
                "\"set\": {\"field\": \"note\", \"json\": \"\\\"blue\\\"\"}",
                "\"remove\": {}",
                "\"move_to\": " + quoted(pick(sibling(), cousin())));
        return "{\"path\": %s, %s}".formatted(quoted(node), edit);
    }

    private String folder() {
        String pattern = pick(node, node, container() + "/*");
        return "{\"name\": \"config\", \"patterns\": [%s], \"files\": [{\"path\": %s, \"value\": %s}]}"
                .formatted(quoted(pattern), quoted(node), variable("deep"));
    }

    private static String quoted(String text) {
        return "\"" + text + "\"";
    }

    private static String json(Message message) {
        try {
            return Twin.PRINTER.print(message);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }
}
