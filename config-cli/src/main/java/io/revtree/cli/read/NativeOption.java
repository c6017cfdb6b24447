package io.revtree.cli.read;

import io.revtree.cli.command.TreeConnection;
import io.revtree.internal.proto.json.JsonCodec;
import picocli.CommandLine.Option;

/** The option {@code --native} of the commands that print nodes. */
final class NativeOption {
    @Option(
            names = "--native",
            description =
                    "Print data as other programs expect it: with false and 0, integers as numbers, and the names of imported files.")
    private boolean isGiven;

    boolean isGiven() {
        return isGiven;
    }

    /** Returns the codec for a single node with some levels of children; -1 for all. */
    JsonCodec codec(TreeConnection tree, int levels) {
        return isGiven ? tree.service().nativeCodec(levels) : tree.service().codec();
    }
}
