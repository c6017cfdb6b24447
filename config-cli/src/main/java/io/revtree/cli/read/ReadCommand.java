package io.revtree.cli.read;

import com.google.protobuf.Message;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.Output;
import io.revtree.service.TreeState;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that reads one state of the tree. */
abstract class ReadCommand extends ServiceCommand {

    @Option(
            names = "--at",
            paramLabel = "REV",
            description = "The state to read; by default the newest one of --branch.")
    private @Nullable String at;

    @Override
    protected boolean isPaged() {
        return true;
    }

    @Override
    protected void run(Output out) {
        try (TreeConnection tree = open()) {
            read(tree, state(tree), out);
        }
    }

    @Override
    protected final @Nullable String revisionRead() {
        return at;
    }

    /** Returns the state to read. */
    final TreeState state(TreeConnection tree) {
        return tree.at(at);
    }

    /** Opens the tree. */
    TreeConnection open() {
        return openToRead();
    }

    abstract void read(TreeConnection tree, TreeState state, Output out);

    /** Throws NodeNotFoundException if a state has no node at a path. Containers always exist. */
    static void checkExists(TreeState state, String path) {
        if (!state.place(path).isContainer()) {
            Message _ = state.get(path, 0);
        }
    }
}
