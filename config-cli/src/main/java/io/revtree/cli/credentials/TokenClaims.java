package io.revtree.cli.credentials;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** The claims of a JSON Web Token, by which the shell chooses the token to send. Only the server verifies them. */
record TokenClaims(JsonObject json) {

    /** Returns the claims of a token; null if it is opaque. */
    static @Nullable TokenClaims of(String token) {
        String[] parts = token.split("\\.", -1);
        try {
            return parts.length == 3
                            && JsonParser.parseString(
                                            new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8))
                                    instanceof JsonObject json
                    ? new TokenClaims(json)
                    : null;
        } catch (IllegalArgumentException | JsonParseException e) {
            return null;
        }
    }

    /** Returns whether a claim equals or includes a value. */
    boolean has(String claim, String value) {
        JsonElement wanted = new JsonPrimitive(value);
        return json.get(claim) instanceof JsonArray all ? all.contains(wanted) : wanted.equals(json.get(claim));
    }

    /** Returns the lifetime by the issuer's own clock; 0 if it is not known. */
    long lifetimeSeconds() {
        return json.get("exp") instanceof JsonPrimitive end
                        && end.isNumber()
                        && json.get("iat") instanceof JsonPrimitive start
                        && start.isNumber()
                ? (int) (end.getAsDouble() - start.getAsDouble())
                : 0;
    }
}
