package io.revtree.scenarios;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One way into a tree, for one caller. Changes, conflicts and violations are lines as the shell prints them; a commit is its author
 * and the first line of its message, as in {@code anna: scale up}. Each method throws a {@link Refusal} for a fault. Thread-safe.
 */
interface Door {

    /** The size of pages, so small that the lists of most scenarios have several. */
    int PAGE_SIZE = 2;

    /** The doors of the product. */
    enum Kind {
        STORE_SHELL,
        SERVER_SHELL,
        HTTP,
        GRPC
    }

    /** The kinds of refs. */
    enum Ref {
        TAG,
        BRANCH
    }

    Kind kind();

    /** Returns a node with so many levels of children; -1 is all. */
    JsonElement get(String path, String revision, int depth);

    /** Returns the newest own fields of a node. */
    default JsonElement get(String path) {
        return get(path, "main", 0);
    }

    /**
     * A node with plain secrets.
     *
     * @param node the node
     * @param unrevealed the path and the field of each value that stays sealed
     */
    record Revealed(JsonObject node, List<String> unrevealed) {}

    /** Returns the newest own fields of a node with plain secrets. */
    Revealed reveal(String path);

    /** Returns the sealed text of a value, as JSON has it. */
    String seal(String path, String field, String value);

    /** Returns the keys of a container. A further page is requested when the stream reaches it. */
    Stream<String> keys(String container, String revision);

    /** Returns the paths of the nodes that match a pattern and have values such as {@code replicas=2}. */
    List<String> find(String pattern, String revision, String... values);

    /** Returns the commits that changed a place, newest first. */
    default List<String> log(String path, String revision) {
        return log(path, revision, Map.of());
    }

    /** Returns those of these commits that the filters {@code author}, {@code since} and {@code until} select. */
    List<String> log(String path, String revision, Map<String, String> filters);

    /** Returns the changes of a place between two revisions. */
    List<String> diff(String from, String to, String path);

    /** Returns for each field of a node the commit that set it. */
    Map<String, String> blame(String path, String revision);

    /** Returns all violations of the tree's rules in a state. */
    List<String> check(String revision);

    /** Returns the references to a place, each as in {@code /ports/a profile /profiles/gold}. */
    List<String> references(String path, String revision);

    Outcome write(Write write);

    /** Returns the tags or the branches with their commits. */
    Map<String, String> refs(Ref kind);

    /** Sets a tag, or creates a branch. */
    void setRef(Ref kind, String name, String revision);

    void deleteRef(Ref kind, String name);

    /** Proposes a branch for main, and returns the id of the proposal. */
    long propose(String branch, String title);

    /** Returns the open proposals, or all. */
    List<JsonObject> proposals(boolean hasEnded);

    /** Returns the review of a proposal. Members that are zero may be absent. */
    JsonObject review(long id);

    void approve(long id, String change);

    void reject(long id, String reason);

    /** Lands a proposal; with null, whatever its change is. */
    Outcome land(long id, @Nullable String change);

    /** Returns the ids of the commits that wait for a confirmation. */
    List<String> unconfirmed();

    /** Returns the state of a commit with a deadline. */
    JsonObject deadline(String revision);

    /** Confirms a commit; with null, the caller's only waiting one. */
    void confirm(@Nullable String revision);

    void extend(String revision, int seconds);

    /** Takes a commit back; with null, the caller's only waiting one. */
    void rollback(@Nullable String revision);

    /** Returns the status of a reconciler. Members that are zero may be absent. */
    JsonObject status(String reconciler);

    /** Returns the targets that are not applied, each as its path, state and error. */
    List<String> pending(String reconciler);

    /** Returns whether a commit has arrived at all targets. */
    boolean hasArrived(String reconciler, String revision);

    /** Makes a target due; with null, all that have failed. */
    void retry(String reconciler, @Nullable String path);

    void setPaused(String reconciler, boolean isPaused);

    /** Waits for so many changes after a commit, and returns each as in {@code anna: UPDATE /services/db}. */
    List<String> watch(String pattern, String from, int count);
}
