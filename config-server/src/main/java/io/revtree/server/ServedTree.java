package io.revtree.server;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.Schema;
import io.revtree.json.JsonCodec;
import io.revtree.service.root.RootService;

/** The tree as requests see it: the state and the branch that they name, and the JSON of its schema. Thread-safe. */
final class ServedTree {

    /** Attribute of a request with the result of {@link #newest}. */
    private static final String NEWEST = "io.revtree.newest";

    private final ConfigRoot root;
    private final CommitOptions options;
    private final TreeJson json;
    private final RootService service;

    /** @param isStrict whether edits of READ_ONLY fields are refused */
    ServedTree(ConfigRoot root, boolean isStrict) {
        this.root = root;
        this.service = new RootService(root, isStrict);
        this.options = isStrict ? CommitOptions.standard().strict() : CommitOptions.standard();
        this.json = new TreeJson(JsonCodec.ofSchemas(root::schemaOf, Schema::root, Schema::anyTypes));
    }

    RootService service() {
        return service;
    }

    ConfigRoot root() {
        return root;
    }

    /** Returns the state that the parameter {@code at} names; by default the newest one in the store. */
    ConfigSnapshot state(Call call) {
        String at = call.parameters().text("at");
        return at == null ? root.refresh() : root.at(at);
    }

    /** Returns the branch that the parameter {@code branch} names, for commits by the caller. */
    ConfigBranch branch(Call call) {
        String name = call.parameters().text("branch");
        CommitOptions own = options.author(call.caller().name());
        String message = call.parameters().text("message");
        ConfigBranch branch = name == null || name.equals(root.name()) ? root : root.branch(name);
        return branch.with(message == null ? own : own.message(message));
    }

    /**
     * Returns the state that a request edits: the newest one of its {@link #branch}, by whose schema the request is read.
     * The store is asked once for each request.
     */
    ConfigSnapshot newest(Call call) {
        if (call.request().getAttribute(NEWEST) instanceof ConfigSnapshot known) {
            return known;
        }
        ConfigSnapshot newest = branch(call).refresh();
        call.request().setAttribute(NEWEST, newest);
        return newest;
    }

    TreeJson json() {
        return json;
    }
}
