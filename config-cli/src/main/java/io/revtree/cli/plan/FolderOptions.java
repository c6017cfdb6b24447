package io.revtree.cli.plan;

import io.revtree.cli.write.TakeOption;
import io.revtree.folder.ApplyOptions;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that decide which change a folder makes. */
final class FolderOptions {

    /** The remedy for conflicts, as a sentence without a full stop. */
    static final String ADVICE =
            "Ours is the tree, and theirs the files: correct the files, or decide with --take ours,"
                    + " --take theirs or --take theirs:PATH";

    @Option(names = "--prune", description = "Remove the nodes whose files are gone; by default they are only listed.")
    private boolean prunes;

    @Option(
            names = "--exact",
            description = "Make the tree equal to the files, also where others have changed it. A node without a file"
                    + " still needs --prune.")
    private boolean isExact;

    @Option(
            names = "--allow-empty",
            description = "Let --prune remove the nodes of a pattern of which the folder has no file at all.")
    private boolean allowsEmpty;

    @Mixin
    private TakeOption take = new TakeOption();

    ApplyOptions how() {
        return new ApplyOptions(prunes, isExact, allowsEmpty);
    }

    List<String> take() {
        return take.choices();
    }
}
