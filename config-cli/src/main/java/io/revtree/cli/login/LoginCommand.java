package io.revtree.cli.login;

import io.revtree.cli.credentials.FirstToken;
import io.revtree.cli.credentials.IssuerClient;
import io.revtree.cli.credentials.IssuerLogin;
import io.revtree.cli.credentials.LoginFile;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.service.client.LoginRoutes;
import io.revtree.service.client.LoginRoutes.Offer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code revtree login}. */
@Command(
        description = {
            "Log in at a server, by single sign-on.",
            "Prints a link and a code for a browser, and waits. Later commands with --server use the login, unless"
                    + " REVTREE_TOKEN or --token-file gives a token."
        })
public final class LoginCommand extends ServerLoginCommand {

    @Option(
            names = "--issuer",
            paramLabel = "NAME",
            description = "The issuer to log in at, if the server has several.")
    private @Nullable String issuer;

    @Option(
            names = "--issuer-ca",
            paramLabel = "FILE",
            description = "The certificate authority of the issuer, if Java does not trust it.")
    private @Nullable Path issuerCa;

    /** Creates the command, whose options picocli sets. */
    public LoginCommand() {}

    @Override
    void run(LoginRoutes routes, LoginFile file, Output out) {
        Offer offer = choose(routes.offers(), routes.server());
        file.locked(() -> {}); // A folder that cannot be written is found before the user takes the trouble.
        IssuerClient client = new IssuerClient(
                offer.url(),
                offer.client(),
                issuerCa == null ? null : issuerCa.toAbsolutePath().toString(),
                offer.secret(),
                offer.takesIdToken());
        IssuerLogin login =
                new DeviceFlow(client, this::note, InstantSource.system(), LoginCommand::sleep).run(offer.scopes());

        LoginRoutes.Caller caller = routes.caller(new FirstToken(login));
        file.locked(() -> file.write(login));
        landed("the login is saved");
        out.line("logged in at " + routes.server() + " as " + IssuerClient.quote(caller.name()));
        out.flush();
        noteRights(caller, this::note);
    }

    /** Tells why a caller may have too few rights. */
    static void noteRights(LoginRoutes.Caller caller, Consumer<String> notes) {
        String warning = caller.warning();
        if (warning != null) {
            notes.accept(IssuerClient.quote(warning));
        } else if (!caller.hasRights()) {
            notes.accept("no rule grants " + IssuerClient.quote(caller.name())
                    + " anything; ask an admin of the server for one in its access file");
        }
    }

    private Offer choose(List<Offer> offers, String server) {
        if (offers.isEmpty()) {
            throw new CommandFault(
                    server + " has no issuer with a client to log in at; ask its admin for a token, and give"
                            + " that in REVTREE_TOKEN or with --token-file");
        }
        List<Offer> chosen = offers.stream()
                .filter(offer -> issuer == null || offer.name().equals(issuer))
                .toList();
        if (chosen.size() != 1) {
            throw usage(server + (issuer == null ? " has several issuers" : " has no issuer " + issuer)
                    + "; choose with --issuer from "
                    + IssuerClient.quote(offers.stream().map(Offer::name).collect(Collectors.joining(", "))));
        }
        return chosen.get(0);
    }

    private static void sleep(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFault("the login was interrupted, and nothing is saved", e);
        }
    }
}
