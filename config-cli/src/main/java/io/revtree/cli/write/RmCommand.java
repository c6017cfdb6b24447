package io.revtree.cli.write;

import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.value.NodeValues;
import java.util.List;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code rm} command, which removes children from containers. */
@Command(
        name = "rm",
        description = {
            "Remove nodes and everything below them.",
            "The command prints the id of the commit.",
            "With --all, the paths name containers, and all their children are removed."
        },
        footer = {
            "",
            "Examples:",
            "  revtree rm /devices/onu-01-00 -m 'returned'",
            "  revtree rm '/devices/*' --where admin_state=DISABLED --dry-run",
            "  revtree rm /listeners/web --field 'routes[name=old]'"
        })
public final class RmCommand extends WriteCommand {

    @Parameters(paramLabel = "PATH", arity = "1..*", description = "A child of a container; with --all, a container.")
    private List<String> paths = List.of();

    @Option(names = "--all", description = "Remove all children of the containers.")
    private boolean all;

    @Option(
            names = "--field",
            paramLabel = "FIELD",
            description = "Remove only this value of the nodes: an element, an entry, or the value of a field.")
    private @Nullable String field;

    @Mixin
    private WhereOption where = new WhereOption();

    @Override
    Request prepare() {
        if (all && field != null) {
            throw usage("give either --all or --field");
        }
        if (where.isGiven() && (all || paths.size() > 1)) {
            throw usage("--where takes one pattern, without --all; repeat --where for each condition");
        }
        return tree -> where.write(paths.stream().map(this::edit).toList(), tree.head(), terminal());
    }

    private Edit edit(String path) {
        if (field != null) {
            return new Edit.Update(path, new Patch.Value(NodeValues.path(field), null));
        }
        return all ? new Edit.PutChildren(path, List.of()) : new Edit.Remove(path);
    }

    @Override
    protected String conflictRemedy() {
        return where.isGiven() ? WhereOption.CONFLICT_ADVICE : super.conflictRemedy();
    }
}
