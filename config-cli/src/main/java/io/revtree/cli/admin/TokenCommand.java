package io.revtree.cli.admin;

import io.revtree.cli.command.Subcommand;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Table;
import io.revtree.server.Role;
import io.revtree.server.login.TokenLine;
import io.revtree.server.login.TokenList;
import io.revtree.service.request.TimeText;
import io.revtree.service.text.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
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
                    + " no server; servers that use the file see the change at once."
        },
        footer = {
            "",
            "Examples:",
            "  revtree token anna --role write",
            "  revtree token -d anna",
            "  revtree token ci --role write --expires 90d --keep-old 1h",
            "  revtree token --list"
        })
public final class TokenCommand extends Subcommand {

    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "The user of the token, who is recorded as the author of its commits.")
    private @Nullable String name;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description =
                    "The role of the token: read, write, or admin, which includes direct access to the store; by default"
                            + " read.")
    private String role = "read";

    @Option(
            names = "--expires",
            paramLabel = "TIME",
            description = "Let the token expire after this time, such as 90d; by default never.")
    private @Nullable String expires;

    @Option(
            names = "--keep-old",
            paramLabel = "TIME",
            description = "Keep the earlier token of this name valid for at most this time, such as 1h.")
    private @Nullable String keepOld;

    @Option(names = "--list", description = "List the tokens with their names, roles and expiry.")
    private boolean lists;

    @Option(names = "-d", paramLabel = "NAME", description = "Remove all tokens of this name.")
    private @Nullable String deleted;

    @Mixin
    private TokenFiles files = new TokenFiles();

    @Override
    protected void run(Output out) {
        if (lists && (name != null || deleted != null)) {
            throw usage("--list shows all tokens; leave out the name and -d");
        }
        if ((lists || deleted != null) && (expires != null || keepOld != null)) {
            throw usage("--expires and --keep-old are for a new token; leave them out with -d and --list");
        }
        files.open(terminal()); // creates the folder, and refuses a file that others can read
        Path file = files.path(terminal()).toAbsolutePath();
        TokenList tokens = new TokenList(file, InstantSource.system());
        try {
            if (lists) {
                list(tokens.read(), file, out);
                return;
            }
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
            throw new CommandFault("the tokens cannot be " + (lists ? "read: " : "written: ") + Text.reason(e), e);
        }
    }

    private void list(List<TokenLine> tokens, Path file, Output out) {
        Instant now = Instant.now();
        try (Table table = new Table(out, "NAME", "ROLE", "EXPIRY")) {
            for (TokenLine each : tokens) {
                String expiry = (each.expiry() == null
                                ? "never expires"
                                : (each.isExpired(now) ? "expired " : "expires ") + each.expiry())
                        + (each.isOld() ? "  old" : "");
                table.line(String.join("\t", Text.plain(each.name()), word(each.role()), expiry));
            }
        }
        out.flush();
        if (tokens.isEmpty()) {
            note("there are no tokens in " + file + "; name the server's file with --tokens");
        }
        noteIfServerIsMeant("listed " + file);
    }

    private void add(String user, TokenList tokens, Path file, Output out) throws IOException {
        Role next = role();
        Duration lifetime = expires == null ? null : time("--expires", expires);
        Duration overlap = keepOld == null ? Duration.ZERO : time("--keep-old", keepOld);
        TokenLine earlier = tokens.read().stream()
                .filter(each -> each.name().equals(user) && !each.isOld())
                .findFirst()
                .orElse(null);
        out.line(tokens.add(user, next, lifetime, overlap));
        out.flush();
        if (earlier == null) {
            if (keepOld != null) {
                note("there was no token of " + user + " to keep in " + file);
            }
            noteIfServerIsMeant("added a token of " + user + " to " + file + ", and replaced none");
            return;
        }
        Role before = earlier.role();
        note("replaced the " + word(before) + " token of " + user + " with " + (next == Role.ADMIN ? "an " : "a ")
                + word(next) + " token in " + file
                + (before == next ? "" : "; to keep the role, repeat this with --role " + word(before)));
        if (keepOld != null) {
            note(tokens.read().stream()
                    .filter(each -> each.hash().equals(earlier.hash()))
                    .findFirst()
                    .map(old ->
                            "the old token stays valid until " + old.expiry() + ", with the role " + word(old.role()))
                    .orElse("the old token has already expired"));
        }
        if (earlier.expiry() != null && lifetime == null) {
            note("the new token never expires, unlike the old one; to limit it, repeat this with --expires");
        }
        noteIfServerIsMeant("only that file has changed");
    }

    private Duration time(String option, String text) {
        try {
            Duration time = TimeText.duration(text);
            if (time.toSeconds() >= 1 && time.compareTo(Duration.ofDays(36_500)) <= 0) {
                return time;
            }
        } catch (NumberFormatException e) {
            // The message is the same as for a time out of range.
        }
        throw usage(option + " is a time from 1s to 36500d, such as 1h or 90d, not " + text);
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
