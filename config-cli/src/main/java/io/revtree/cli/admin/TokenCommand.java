package io.revtree.cli.admin;

import io.revtree.cli.command.Subcommand;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import io.revtree.service.text.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code token} command, which makes and removes the tokens of the server's callers. */
@Command(
        name = "token",
        description = {
            "Create and print a token for revtree serve, or revoke one with -d.",
            "The file keeps only a hash of it. A new token replaces the earlier one of the same name. The command calls"
                    + " no server; those that use the file notice at once.",
            "To list the tokens, read the file: each line has a role, a hash and a name."
        },
        footer = {
            "",
            "Examples:",
            "  revtree token anna --role write",
            "  revtree token -d anna",
            "  cut -d ' ' -f 1,3- ~/.config/revtree/tokens"
        })
public final class TokenCommand extends Subcommand {

    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "Who uses the token, and is the author of the commits that it makes.")
    private @Nullable String name;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description = "What the token allows: read, write, or admin, which includes the store itself; by default"
                    + " read.")
    private String role = "read";

    @Option(names = "-d", paramLabel = "NAME", description = "Remove the token of this name.")
    private @Nullable String deleted;

    @Mixin
    private TokenFiles files = new TokenFiles();

    @Override
    protected void run(Output out) {
        TokenFile tokens = files.open(terminal());
        Path file = files.path(terminal()).toAbsolutePath();
        try {
            if (deleted != null) {
                if (!tokens.remove(deleted)) {
                    throw new CommandFault("there is no token of " + deleted + " in " + file
                            + "; name the server's file with --tokens");
                }
                noteIfServerIsMeant("removed the token of " + deleted + " from " + file);
                return;
            }
            if (name == null) {
                throw usage("the name of the token's user is missing");
            }
            add(name, tokens, file, out);
        } catch (IOException e) {
            throw new CommandFault("the tokens cannot be written: " + Text.reason(e), e);
        }
    }

    private void add(String user, TokenFile tokens, Path file, Output out) throws IOException {
        Role next = role();
        Role before = tokens.role(user);
        out.line(tokens.add(user, next));
        out.flush();
        if (before == null) {
            noteIfServerIsMeant("added a token of " + user + " to " + file + ", and replaced none");
            return;
        }
        note("replaced the " + word(before) + " token of " + user + " with " + (next == Role.ADMIN ? "an " : "a ")
                + word(next) + " token in " + file
                + (before == next ? "" : "; to keep the role, repeat this with --role " + word(before)));
        noteIfServerIsMeant("only that file has changed");
    }

    /** Other commands work through the server in the environment, so its user expects that of this one too. */
    private void noteIfServerIsMeant(String done) {
        if (terminal().variable("REVTREE_SERVER") != null) {
            note(done + "; the server in REVTREE_SERVER was not asked. If it reads another file, its tokens are"
                    + " unchanged: run this on its machine, with --tokens FILE");
        }
    }

    private static String word(Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }

    private Role role() {
        try {
            return Role.valueOf(role.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw usage("--role is read, write or admin, not " + role);
        }
    }
}
