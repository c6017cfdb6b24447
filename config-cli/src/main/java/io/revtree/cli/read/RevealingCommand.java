package io.revtree.cli.read;

import io.revtree.cli.command.KeyFileOption;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.PrivateOutput;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.service.NodeReader;
import io.revtree.service.TreeState;
import io.revtree.service.Unrevealed;
import io.revtree.service.text.Text;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that prints the content of nodes, and with {@code --reveal} their plain secrets. */
abstract class RevealingCommand extends ReadCommand {

    @Option(
            names = "--reveal",
            description =
                    "Print secrets in plain text. It needs --key-file with --store, and the role admin or the right reveal with --server."
                            + " If stdout is a file, only its owner can then read it.")
    private boolean reveals;

    @Option(
            names = "--native",
            description =
                    "Print data as other programs expect it: with false and 0, integers as numbers, and the names of imported files.")
    private boolean isNative;

    @Mixin
    private KeyFileOption key = new KeyFileOption();

    @Mixin
    private EffectiveOption effective = new EffectiveOption();

    final boolean isEffective() {
        return effective.isGiven();
    }

    /** Returns whether the output would be wrong without inherited values. */
    boolean impliesEffective() {
        return false;
    }

    final boolean reveals() {
        return reveals;
    }

    final boolean isNative() {
        return isNative;
    }

    /** Returns the codec for a single node with some levels of children; -1 for all. */
    final JsonCodec codec(TreeConnection tree, int levels) {
        return isNative ? tree.service().nativeCodec(levels) : tree.service().codec();
    }

    @Override
    final TreeConnection open() {
        if (key.isGiven() && !reveals) {
            throw usage("--key-file is for revealing secrets; add --reveal, or leave it out");
        }
        return reveals ? openToReveal(key) : openToRead();
    }

    @Override
    final void read(TreeConnection tree, TreeState own, Output out) {
        TreeState state = impliesEffective() && !own.schema().layers().isEmpty() ? own.effective() : effective.of(own);
        if (!reveals) {
            AtomicBoolean isUnusable = new AtomicBoolean();
            print(
                    tree,
                    state,
                    state,
                    isNative
                            ? out.watchedBy(text -> isUnusable.compareAndSet(false, text.contains(SealedText.PREFIX)))
                            : out);
            if (isUnusable.get()) {
                out.flush();
                note("the secrets are sealed, so another program cannot use them; add --reveal");
            }
            return;
        }
        PrivateOutput.restrict(terminal());
        Unrevealed unrevealed = new Unrevealed();
        print(tree, state, state.revealing(unrevealed), out);
        if (unrevealed.count() > 0) {
            out.flush();
            unrevealed.first().forEach(value -> note(Text.plain(value.toString())));
            throw new CommandFault(Text.count(unrevealed.count(), "secret stays", "secrets stay")
                    + " sealed; everything else is printed");
        }
    }

    /** Prints the content that a reader of the state gives. */
    abstract void print(TreeConnection tree, TreeState state, NodeReader content, Output out);
}
