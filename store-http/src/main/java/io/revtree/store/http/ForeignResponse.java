package io.revtree.store.http;

import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a response that is not one of a store into a fault that names its cause: the server, or a proxy before it. */
final class ForeignResponse {

    private static final int READ_BYTES_MAX = 1_000;

    private static final Pattern DETAIL = Pattern.compile("\"detail\":\"((?:[^\"\\\\]++|\\\\.)*+)");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([\"\\\\/])");

    private static final String MAKE_TOKEN = "make one there with revtree token NAME --role admin";

    private ForeignResponse() {}

    /** Returns whether a response is a refusal. A proxy can answer 200 with a page for logging in. */
    static boolean is(HttpResponse<?> response) {
        return response.statusCode() != 200 || type(response).startsWith("text/html");
    }

    /**
     * Returns the fault for a refusal.
     *
     * @param shown the URL of the store for messages
     */
    static StoreException of(HttpResponse<InputStream> response, String shown) {
        int status = response.statusCode();
        String message = shown
                + (type(response).startsWith("application/problem+json") ? byServer(response) : byOther(response));
        if (status == 503 || status == 408 || status == 429) {
            return new StoreUnavailableException(message);
        }
        // Also from a proxy, whose server may have done its work before it fell silent.
        return status >= 500 ? new UnknownOutcomeException(message) : new StoreException(message);
    }

    private static String byServer(HttpResponse<InputStream> response) {
        if (response.statusCode() == 401) {
            return response.request().headers().firstValue("Authorization").isPresent()
                    ? " does not know the token, or it has expired; " + MAKE_TOKEN
                    : " needs a token; " + MAKE_TOKEN + ", and add ?token=${env:REVTREE_TOKEN} to the URL";
        }
        Matcher member = DETAIL.matcher(beginning(response));
        String detail = member.find() ? ESCAPE.matcher(member.group(1)).replaceAll("$1") : "it gives no reason";
        return " answers " + response.statusCode() + ": " + detail;
    }

    private static String byOther(HttpResponse<InputStream> response) {
        int status = response.statusCode();
        if (status == 200) {
            return " answers with a web page; check the host, port and path, and that no proxy asks for a login";
        }
        if (status / 100 == 3) {
            String target = response.headers().firstValue("Location").orElse("another URL");
            return " redirects to " + target.split("\\?", 2)[0] + "; use the URL at which the server itself answers";
        }
        String text = type(response).startsWith("text/plain")
                ? beginning(response).lines().findFirst().orElse("").replaceAll("\\p{Cntrl}", "")
                : "";
        String remedy = switch (status) {
            case 413 -> "the request is too large for it, so raise its limit to 80 MB (client_max_body_size in nginx)";
            case 401, 403, 407 -> "it does not let the request pass, so check its access rules";
            case 408, 429 -> "try again later";
            default -> status >= 500 ? "check that the server behind it runs" : "check the host, port and path";
        };
        return ": a proxy, or another program than Revtree, answers " + status
                + (text.isBlank() ? "" : " (" + text + ")") + "; " + remedy;
    }

    private static String type(HttpResponse<?> response) {
        return response.headers().firstValue("Content-Type").orElse("").toLowerCase(Locale.ROOT);
    }

    private static String beginning(HttpResponse<InputStream> response) {
        try {
            return new String(response.body().readNBytes(READ_BYTES_MAX), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return ""; // the status says enough
        }
    }
}
