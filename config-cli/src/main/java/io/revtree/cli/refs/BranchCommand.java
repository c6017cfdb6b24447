package io.revtree.cli.refs;

import io.revtree.Divergence;
import io.revtree.Maintenance.DeletedBranch;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Style;
import io.revtree.cli.terminal.Table;
import io.revtree.service.TreeService;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.service.value.Arguments;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code branch} command, which creates, deletes and lists branches. */
@Command(
        name = "branch",
        description = {
            "Create, delete or list branches.",
            "Without arguments, print each branch with its newest commit. Creating and deleting a branch print"
                    + " nothing.",
            "With --deleted, print each deleted branch whose newest commit still exists, and at the end of the line the"
                    + " command that brings the branch back.",
            "The option --branch makes other commands work on a branch."
        },
        footer = {
            "",
            "Examples:",
            "  revtree branch rollout",
            "  revtree set /devices/olt-01 vlan=7 --branch rollout",
            "  revtree branch -d rollout"
        })
public final class BranchCommand extends ServiceCommand {

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "The name of the new branch.")
    private @Nullable String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "REV",
            description = "The commit to start from; by default the newest one of --branch.")
    private @Nullable String rev;

    @Option(
            names = "-d",
            paramLabel = "BRANCH",
            description = "Delete this branch. It can be brought back for an hour; --deleted shows how.")
    private @Nullable String deleted;

    @Option(names = "--deleted", description = "Print the deleted branches that can be brought back.")
    private boolean listsDeleted;

    @Option(
            names = "--ahead-behind",
            description =
                    "Print each branch with the numbers of commits by which it is ahead of --branch and behind it, and whether it is merged. A + marks a count that was cut short.")
    private boolean listsDivergence;

    @Override
    protected void run(Output out) {
        if (listsDivergence) {
            if (deleted != null || name != null || listsDeleted) {
                throw usage("--ahead-behind only prints branches; leave out names, -d and --deleted");
            }
            try (TreeConnection tree = openToRead();
                    Table table = new Table(out, "BRANCH", "AHEAD", "BEHIND", "STATE")) {
                printDivergence(tree, table);
            }
            return;
        }
        if (deleted != null && name != null) {
            throw usage("give either the name of a new branch or -d");
        }
        if (listsDeleted) {
            if (deleted != null || name != null) {
                throw usage("--deleted only prints branches; leave out their names");
            }
            try (TreeConnection tree = openToRead()) {
                printDeleted(tree.service(), out);
            }
            return;
        }
        try (TreeConnection tree = deleted == null && name == null ? openToRead() : openToWrite()) {
            TreeService service = tree.service();
            if (deleted != null && deleted.equals(tree.branch())) {
                throw new CommandFault(
                        "'" + deleted + "' is the branch that this command works on; choose another one with --branch");
            }
            if (deleted != null) {
                service.deleteRef(RefKind.BRANCH, deleted, RefCondition.NONE);
            } else if (name == null) {
                try (Table table = new Table(out, "BRANCH", "COMMIT", "TIME", "AUTHOR", "MESSAGE")) {
                    service.refs(RefKind.BRANCH)
                            .forEach((branch, commit) ->
                                    table.line(branch + "\t" + CommitLines.line(commit, out.style())));
                }
            } else if (service.ref(RefKind.TAG, name) != null) {
                throw new CommandFault(
                        "'" + name + "' is a tag, and a branch cannot have the same name; choose another name");
            } else {
                service.setRef(RefKind.BRANCH, name, rev == null ? tree.branch() : rev, RefCondition.NONE);
            }
        }
    }

    private static void printDivergence(TreeConnection tree, Table table) {
        String base = tree.at(null).commit().id().toString();
        tree.service().refs(RefKind.BRANCH).forEach((branch, commit) -> {
            if (!branch.equals(tree.branch())) {
                Divergence divergence = tree.service().divergence(commit.id().toString(), base);
                table.line(branch + "\t" + divergence.ahead() + (divergence.isAheadExact() ? "" : "+") + " ahead\t"
                        + divergence.behind() + (divergence.isBehindExact() ? "" : "+") + " behind"
                        + (divergence.isMerged() ? "\tmerged" : ""));
            }
        });
    }

    private void printDeleted(TreeService service, Output out) {
        Set<String> taken = new HashSet<>(service.refs(RefKind.BRANCH).keySet());
        taken.addAll(service.refs(RefKind.TAG).keySet());
        try (Table table = new Table(out, "BRANCH", "COMMIT", "TIME", "AUTHOR", "MESSAGE", "TO RECOVER")) {
            service.deletedBranches().forEach(branch -> table.line(line(branch, taken, out.style())));
        }
    }

    private String line(DeletedBranch branch, Set<String> taken, Style style) {
        String free = branch.name();
        for (int i = 2; taken.contains(free); i++) {
            free = branch.name() + "-" + i;
        }
        return String.join(
                "\t",
                branch.name(),
                CommitLines.line(branch.commit(), style),
                nextCommand("branch " + Arguments.quoted(free) + " " + CommitLines.shortId(branch.commit())));
    }
}
