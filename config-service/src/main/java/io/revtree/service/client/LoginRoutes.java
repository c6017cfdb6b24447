package io.revtree.service.client;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.revtree.store.InvalidStoreUrlException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The routes of a server that a login needs. They work for a caller without rights too. Thread-safe. */
public final class LoginRoutes {

    /**
     * An issuer at which the users of a server log in.
     *
     * @param name its name in the server's access file
     * @param url its URL, as its tokens have it
     * @param client the id of the public client there
     * @param scopes the scopes to ask for
     * @param secret the secret that the issuer demands even of this client; null for none
     * @param takesIdToken whether the server's audience is the client, as in an ID token
     */
    public record Offer(
            String name,
            String url,
            String client,
            List<String> scopes,
            @Nullable String secret,
            boolean takesIdToken) {}

    /**
     * The owner of a token, as the server sees it.
     *
     * @param name the author of its commits
     * @param role read, write or admin
     * @param issuer the name of its issuer; null for the server's own tokens
     * @param hasRights whether a rule grants it anything
     * @param warning the reason for which it may have too few rights; null if none is known
     */
    public record Caller(
            String name,
            String role,
            @Nullable String issuer,
            boolean hasRights,
            @Nullable String warning) {}

    private final ServerUrl address;

    /**
     * Creates the routes of a server.
     *
     * @throws InvalidStoreUrlException if the URL is wrong, or would not protect a token
     */
    public LoginRoutes(String url) {
        this.address = ServerUrl.parse(url);
    }

    /** Returns the URL of the server without its options: scheme, host, port and path. */
    public String server() {
        return address.base();
    }

    /** Asks the server for its issuers. */
    public List<Offer> offers() {
        return connection(() -> null)
                .json(
                        ApiRequest.get("/login/issuers"),
                        answer -> list(answer, "issuers").stream()
                                .map(each -> offer(each.getAsJsonObject()))
                                .toList());
    }

    private static Offer offer(JsonObject issuer) {
        return new Offer(
                Answers.text(issuer, "name"),
                Answers.text(issuer, "url"),
                Answers.text(issuer, "client"),
                list(issuer, "scopes").stream().map(JsonElement::getAsString).toList(),
                issuer.has("client_secret") ? Answers.text(issuer, "client_secret") : null,
                issuer.has("takes_id_token") && issuer.get("takes_id_token").getAsBoolean());
    }

    private static List<JsonElement> list(JsonObject object, String name) {
        return Answers.member(object, name).getAsJsonArray().asList();
    }

    /** Asks the server for the owner of a token. */
    public Caller caller(Credentials token) {
        return connection(token)
                .json(
                        ApiRequest.get("/v1/caller"),
                        caller -> new Caller(
                                Answers.text(caller, "name"),
                                Answers.text(caller, "role"),
                                caller.has("issuer") ? Answers.text(caller, "issuer") : null,
                                Answers.member(caller, "has_rights").getAsBoolean(),
                                caller.has("warning") ? Answers.text(caller, "warning") : null));
    }

    private Connection connection(Credentials credentials) {
        return new Connection(address, credentials, new Answers(new ReceivedSchemas()));
    }
}
