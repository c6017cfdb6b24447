package io.revtree.cli.command;

import io.revtree.cli.terminal.Output;
import io.revtree.internal.proto.value.ChangeLines;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.text.Json;
import org.jspecify.annotations.Nullable;

/** A tree that is open for one command: its service, whether in this process or at a server, and the branch to work on. */
public final class TreeConnection implements AutoCloseable {

    private final TreeService service;
    private final @Nullable String branch;
    private final Runnable closer;
    private @Nullable TreeHead head;

    /** Creates a connection for a branch; with null, for that of the service. */
    TreeConnection(TreeService service, @Nullable String branch, Runnable closer) {
        this.service = service;
        this.branch = branch;
        this.closer = closer;
    }

    public TreeService service() {
        return service;
    }

    /** Returns the name of the branch to work on. */
    public String branch() {
        return branch == null ? service.branch() : branch;
    }

    /** Returns the newest state of the branch at the time of the first call. */
    public TreeHead head() {
        if (head == null) {
            head = service.head(branch);
        }
        return head;
    }

    /** Returns the state of a revision; with null, the {@link #head()}. */
    public TreeState at(@Nullable String revision) {
        return revision == null ? head() : service.at(revision);
    }

    /** Returns the converter for the messages of all commits. */
    public Json json() {
        return new Json(service.codec());
    }

    /** Returns a printer of changes by leaf, or else with each list, map, Struct and Any whole. */
    public ChangeLines changeLines(Output out, boolean isWhole) {
        return new ChangeLines(service.codec(), isWhole ? null : service::leaves, out.style(), out.forPeople()::line);
    }

    @Override
    public void close() {
        closer.run();
    }
}
