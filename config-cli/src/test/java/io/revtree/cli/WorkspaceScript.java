package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonStreamParser;
import io.revtree.ConfigRoot;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs commands in a {@link Workspace}, and notes the results that scripts and drivers rely on. The resource
 * {@code release/script.txt} describes the form of its lines.
 */
final class WorkspaceScript implements AutoCloseable {

    /** Members of which only the type is promised: sentences for people, random ids, and figures that depend on the clock. */
    private static final Set<String> FREE = Set.of(
            "message",
            "reason",
            "error",
            "paused",
            "halted",
            "held",
            "text",
            "why_not_approve",
            "why_not_land",
            "number",
            "left",
            "revision",
            "transaction");

    private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern CHANGE = Pattern.compile("(?m)^change ([0-9a-f]{64})$");
    private static final Pattern FILE = Pattern.compile("<file (\\S+)>");

    private final Workspace workspace;
    private final KvStore store;
    private final ConfigRoot keeper;
    private final List<String> commits = new ArrayList<>();
    private String out = "";
    private String change = "";

    /** Moves the store into memory, byte for byte, because {@code --detach} needs a keeper beside the command. */
    WorkspaceScript(Workspace workspace) {
        this.workspace = workspace;
        String url = "memory:" + UUID.randomUUID();
        store = KvStores.open(url);
        try (KvStore saved = KvStores.open("rocksdb:" + workspace.revtree().store());
                Stream<BlobId> ids = saved.scanBlobs()) {
            ids.forEach(id -> store.writeBlobs(saved.readBlobs(List.of(id))));
            saved.listRefs("")
                    .forEach((name, value) -> assertThat(store.compareAndSetRef(name, null, value))
                            .isTrue());
        }
        keeper = ConfigRoot.builder(store).keepDeadlines(true).load();
        RunningCommand.await(() -> keeper.confirmations().keeper() != null, () -> "a keeper runs");
        workspace.revtree().with("REVTREE_STORE", url).with("SITE", "inherited");
    }

    /** Returns the lines for the next release. */
    static List<String> linesToRecord() {
        return CommandLineRun.resource("release/script.txt")
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    /** Runs a line, checks its exit code, and returns an object with the line and its results. */
    JsonObject run(String line) throws IOException {
        String[] parts = line.split(" \\| ", -1);
        Map<String, String> options = new HashMap<>();
        for (int i = 1; i < parts.length; i++) {
            String[] option = parts[i].split(": ", 2);
            options.put(option[0], option.length > 1 ? option[1] : "");
        }
        String[] codeAndCommand = parts[0].split(" ", 2);
        String command = expand(codeAndCommand[1]);
        JsonObject run = new JsonObject();
        run.addProperty("line", line);
        String calls = options.get("Calls");
        if (calls != null) {
            run.add("calls", stable(calls(command, Integer.parseInt(calls))));
            return run;
        }

        workspace.useEditor(options.getOrDefault("Editor", ""));
        CommandLineRun.Result result =
                workspace.revtree().runWith(options.getOrDefault("Stdin", ""), workspace.arguments(command));
        assertThat(result.code()).as("%s", result).isEqualTo(Integer.parseInt(codeAndCommand[0]));
        out = result.out().strip();
        Matcher told = CHANGE.matcher(result.err());
        if (told.find()) {
            change = told.group(1);
            run.addProperty("change", change);
        }
        JsonArray printed = new JsonArray();
        if (ID.matcher(out).matches()) {
            commits.add(out);
            printed.add(out);
        } else if (options.containsKey("Lines")) {
            result.out().lines().forEach(printed::add);
        } else if (options.containsKey("JSON") && !out.isEmpty()) {
            new JsonStreamParser(out).forEachRemaining(printed::add);
        }
        if (!printed.isEmpty() || options.containsKey("Lines") || options.containsKey("JSON")) {
            run.add("printed", stable(printed));
        }
        String file = options.get("File");
        if (file != null) {
            run.add("file", stable(JsonParser.parseString(workspace.read(file))));
        }
        return run;
    }

    private String expand(String command) throws IOException {
        Matcher file = FILE.matcher(command);
        String expanded = file.find()
                ? command.replace(file.group(), workspace.read(file.group(1)).strip())
                : command;
        return expanded.replace("<out>", out).replace("<change>", change);
    }

    /** Returns the calls by path, since the order of different targets is not promised. */
    private JsonArray calls(String command, int count) throws IOException {
        JsonArray calls = new JsonArray();
        workspace.reconcile(command, count).stream()
                .map(call -> JsonParser.parseString(call).getAsJsonObject())
                .sorted(Comparator.comparing(
                        call -> call.getAsJsonObject("stdin").get("path").getAsString()))
                .forEach(calls::add);
        return calls;
    }

    /** Replaces the values that differ from run to run by placeholders. */
    private JsonElement stable(JsonElement json) {
        if (json instanceof JsonObject object) {
            object.asMap()
                    .replaceAll((name, value) -> FREE.contains(name) && value instanceof JsonPrimitive free
                            ? new JsonPrimitive(free.isNumber() ? "<number>" : "<text>")
                            : stable(value));
        } else if (json instanceof JsonArray array) {
            array.asList().replaceAll(this::stable);
        } else if (json instanceof JsonPrimitive value && value.isString()) {
            String text = value.getAsString();
            return new JsonPrimitive(
                    commits.contains(text)
                            ? "<commit " + (commits.indexOf(text) + 1) + ">"
                            : text.replaceAll("^\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z$", "<time>")
                                    .replaceAll("^revtree:(sealed|public):\\S+$", "<$1>"));
        }
        return json;
    }

    @Override
    public void close() {
        try (store) {
            keeper.close();
        }
    }
}
