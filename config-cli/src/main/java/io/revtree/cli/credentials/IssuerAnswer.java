package io.revtree.cli.credentials;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.store.StoreException;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/** The JSON object with which an issuer answers. Its errors name members, and never a token. */
public final class IssuerAnswer {

    private final IssuerClient issuer;
    private final JsonObject json;

    IssuerAnswer(IssuerClient issuer, JsonObject json) {
        this.issuer = issuer;
        this.json = json;
    }

    /** Returns a member that the answer must have. */
    public String text(String member) {
        String text = textOrNull(member);
        if (text == null) {
            throw wrong(member);
        }
        return text;
    }

    /** Returns a member; null if it is absent or empty, or has parts. */
    public @Nullable String textOrNull(String member) {
        JsonElement value = json.get(member);
        return value instanceof JsonPrimitive text && !text.getAsString().isEmpty() ? text.getAsString() : null;
    }

    /** Returns a positive number of seconds, or else the given one. */
    public long seconds(String member, long otherwise) {
        String text = textOrNull(member);
        return text != null && text.matches("[1-9][0-9]{0,8}") ? Long.parseLong(text) : otherwise;
    }

    /** Returns an address that the answer must have, and that protects a login. */
    public URI address(String member) {
        return issuer.address(text(member));
    }

    /** Returns whether the answer has a member. */
    public boolean has(String member) {
        return textOrNull(member) != null;
    }

    StoreException wrong(String member) {
        return new StoreException(
                issuer.label() + " gave an answer without a valid " + member + "; check that it has OpenID Connect");
    }
}
