package io.revtree.cli.refs;

import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Table;
import io.revtree.service.TreeService;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tag} command, which sets, deletes and lists tags. */
@Command(
        name = "tag",
        description = {
            "Create, move, delete or list tags.",
            "Without arguments, print each tag with its commit. An existing tag is moved. Setting and deleting a tag"
                    + " print nothing."
        },
        footer = {"", "Examples:", "  revtree tag before-upgrade", "  revtree tag -d before-upgrade"})
public final class TagCommand extends ServiceCommand {

    @Parameters(index = "0", arity = "0..1", paramLabel = "TAG", description = "The name of the tag.")
    private @Nullable String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "REV",
            description = "The commit to tag; by default the newest one of --branch.")
    private @Nullable String rev;

    @Option(names = "-d", paramLabel = "TAG", description = "Delete this tag.")
    private @Nullable String deleted;

    @Override
    protected void run(Output out) {
        if (deleted != null && name != null) {
            throw usage("give either the name of a tag to set or -d");
        }
        try (TreeConnection tree = deleted == null && name == null ? openToRead() : openToWrite()) {
            TreeService service = tree.service();
            if (deleted != null) {
                service.deleteRef(RefKind.TAG, deleted, RefCondition.NONE);
            } else if (name == null) {
                try (Table table = new Table(out, "TAG", "COMMIT", "TIME", "AUTHOR", "MESSAGE")) {
                    service.refs(RefKind.TAG)
                            .forEach((tag, commit) -> table.line(tag + "\t" + CommitLines.line(commit, out.style())));
                }
            } else if (service.ref(RefKind.BRANCH, name) != null) {
                throw new CommandFault(
                        "'" + name + "' is a branch, and a tag cannot have the same name; choose another name");
            } else {
                service.setRef(RefKind.TAG, name, rev == null ? tree.branch() : rev, RefCondition.NONE);
            }
        }
    }
}
