package io.revtree.scenarios;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A request for one commit. Values are JSON in which names and simple texts need no quotes.
 *
 * @param verb the operation
 * @param path the place; empty if the verb has none
 * @param revision the revision; empty if the verb has none
 * @param value the node, the patch, the assignments, or the new path of a move; JSON's null if the verb has none
 * @param options the options by their names in HTTP and gRPC; the shell has hyphens for underscores
 * @param isDryRun whether nothing is to be committed
 */
record Write(
        Verb verb,
        String path,
        String revision,
        JsonElement value,
        List<Map.Entry<String, String>> options,
        boolean isDryRun) {

    enum Verb {
        PATCH,
        ASSIGN,
        ADD,
        REPLACE,
        REMOVE,
        MOVE,
        RESTORE,
        UNDO,
        MERGE,
        REVERT,
        CHERRY_PICK
    }

    /** Returns a patch in the meaning of the door: {@code set --json}, a JSON Merge Patch, or that of gRPC. */
    static Write patch(String path, String fields) {
        return of(Verb.PATCH, path, "", JsonParser.parseString(fields));
    }

    /** Returns assignments such as {@code vlan=7}. */
    static Write assign(String path, String... assignments) {
        return of(Verb.ASSIGN, path, "", new Gson().toJsonTree(assignments));
    }

    static Write add(String container, String node) {
        return of(Verb.ADD, container, "", JsonParser.parseString(node));
    }

    /** Returns a write that creates a node, or replaces it with everything below it. */
    static Write replace(String path, String node) {
        return of(Verb.REPLACE, path, "", JsonParser.parseString(node));
    }

    static Write remove(String path) {
        return of(Verb.REMOVE, path, "", JsonNull.INSTANCE);
    }

    static Write move(String path, String newPath) {
        return of(Verb.MOVE, path, "", new JsonPrimitive(newPath));
    }

    static Write restore(String path, String revision) {
        return of(Verb.RESTORE, path, revision, JsonNull.INSTANCE);
    }

    static Write undo(String path) {
        return of(Verb.UNDO, path, "", JsonNull.INSTANCE);
    }

    static Write merge(String revision) {
        return of(Verb.MERGE, "", revision, JsonNull.INSTANCE);
    }

    /** Returns a revert, whose revisions are separated by blanks in {@link #revision}. */
    static Write revert(String... revisions) {
        return of(Verb.REVERT, "", String.join(" ", revisions), JsonNull.INSTANCE);
    }

    static Write cherryPick(String revision) {
        return of(Verb.CHERRY_PICK, "", revision, JsonNull.INSTANCE);
    }

    private static Write of(Verb verb, String path, String revision, JsonElement value) {
        return new Write(verb, path, revision, value, List.of(), false);
    }

    Write message(String text) {
        return with("message", text);
    }

    /** Returns this patch or removal for all nodes of its pattern that meet a condition. */
    Write where(String condition) {
        return with("where", condition);
    }

    /** Returns the conditions, which HTTP and gRPC have in the edit. */
    List<String> conditions() {
        return options.stream()
                .filter(option -> option.getKey().equals("where"))
                .map(Map.Entry::getValue)
                .toList();
    }

    Write on(String branch) {
        return with("branch", branch);
    }

    Write take(String choice) {
        return with("take", choice);
    }

    Write expect(String changeId) {
        return with("expect", changeId);
    }

    Write ignoreRules() {
        return with("ignore_rules", "true");
    }

    Write propose() {
        return with("propose", "true");
    }

    Write override() {
        return with("override", "true");
    }

    Write keepViolations() {
        return with("keep_violations", "true");
    }

    /** Returns this write with a deadline, in seconds, which all doors spell alike. */
    Write confirmWithin(int seconds) {
        return with("confirm_within", seconds + "s");
    }

    Write confirmWhenApplied(String reconciler) {
        return with("confirm_when_applied", reconciler);
    }

    Write dryRun() {
        return new Write(verb, path, revision, value, options, true);
    }

    /** Returns the branch to which the commit goes. */
    String branch() {
        return options.stream()
                .filter(option -> option.getKey().equals("branch"))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("main");
    }

    Write with(String name, String text) {
        List<Map.Entry<String, String>> more = Stream.concat(options.stream(), Stream.of(Map.entry(name, text)))
                .toList();
        return new Write(verb, path, revision, value, more, isDryRun);
    }
}
