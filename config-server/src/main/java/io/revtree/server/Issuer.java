package io.revtree.server;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * OpenID Connect issuer whose tokens a server accepts. Its callers have the name {@code NAME:USER}, and at most the role
 * {@link Role#WRITE}. Immutable.
 *
 * @param name the server's name for the issuer, which rules use: letters, digits, {@code -} and {@code _}
 * @param url the exact value of the claim {@code iss}; the discovery document is below it
 * @param audience the value that the claim {@code aud} of a bearer token must have or include
 * @param client the id of the client with which the page and the shell log in; null if only programs log in
 * @param nameClaim the claim that names the user, usually {@link #NAME_CLAIM}; users must not be able to choose its value
 * @param groupsClaim the claim with the user's groups, usually {@link #GROUPS_CLAIM}
 * @param scopes the scopes that the page and the shell ask for, usually {@link #SCOPES}; they include {@code openid}
 * @param keysUrl the address of the issuer's keys; null for the one in the discovery document
 * @param keysFile the file with the issuer's keys as a JWK set; null if they are fetched
 * @param caFile the PEM file with the authorities of the issuer's TLS certificate; null for those of the JDK
 * @param tokenFile the file with a bearer token that the issuer demands for its keys; null if they are public
 * @param clientSecretFile the file with the secret of {@code client}, which only the server sends; null for a public client
 * @param shellClient the id of the public client with which the shell logs in; null for {@code client}
 * @param shellClientPublicSecret the secret that the issuer demands even of {@code shellClient}, and that the server tells everybody;
 *     null for none
 */
public record Issuer(
        String name,
        URI url,
        String audience,
        @Nullable String client,
        String nameClaim,
        String groupsClaim,
        List<String> scopes,
        @Nullable URI keysUrl,
        @Nullable Path keysFile,
        @Nullable Path caFile,
        @Nullable Path tokenFile,
        @Nullable Path clientSecretFile,
        @Nullable String shellClient,
        @Nullable String shellClientPublicSecret) {

    /** The default claim for names. It is the only one that OpenID Connect promises to be unique and never reassigned. */
    public static final String NAME_CLAIM = "sub";

    /** The default claim for groups. */
    public static final String GROUPS_CLAIM = "groups";

    /** The default scopes. */
    public static final List<String> SCOPES = List.of("openid", "profile");

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");
    private static final Pattern SCOPE = Pattern.compile("[!#-\\[\\]-~]+");
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127(\\.[0-9]{1,3}){3}|\\[::1]");

    /**
     * Checks the settings.
     *
     * @throws IllegalArgumentException if one is not valid; the message names it by its key in an access file
     */
    public Issuer {
        scopes = List.copyOf(scopes);
        require(NAME.matcher(name).matches(), "the name of an issuer has up to 64 letters, digits, - and _");
        require(
                isProtected(url) && url.getRawQuery() == null,
                "url must begin with https://, or with http:// for this machine, and have no query");
        require(
                keysUrl == null || isProtected(keysUrl),
                "keys-url must begin with https://, or with http:// for this machine");
        require(keysUrl == null || keysFile == null, "keys-url and keys-file exclude each other; remove one");
        require(!audience.isBlank(), "audience is empty; give the value that tokens for this server have in aud");
        require(client == null || !client.isBlank(), "client is empty; give the id of a client, or remove it");
        require(!nameClaim.isBlank(), "name-claim is empty; name a claim, or remove it");
        require(!groupsClaim.isBlank(), "groups-claim is empty; name a claim, or remove it");
        require(
                scopes.contains("openid") && scopes.stream().allMatch(SCOPE.asMatchPredicate()),
                "scopes must be a list of single words that includes openid");
        require(
                client != null || (clientSecretFile == null && shellClient == null),
                "client-secret-file and shell-client need client; add it");
        require(
                shellClient == null || !(shellClient.isBlank() || shellClient.equals(client)),
                "shell-client must be the id of a second client; correct it, or remove it");
        require(
                shellClientPublicSecret == null || shellClient != null,
                "shell-client-public-secret is public, so it needs a client of its own; add shell-client");
    }

    /**
     * Creates an issuer at which the page and the shell share one public client.
     *
     * @param name see {@link #name()}
     * @param url see {@link #url()}
     * @param audience see {@link #audience()}
     * @param client see {@link #client()}
     * @param nameClaim see {@link #nameClaim()}
     * @param groupsClaim see {@link #groupsClaim()}
     * @param scopes see {@link #scopes()}
     * @param keysUrl see {@link #keysUrl()}
     * @param keysFile see {@link #keysFile()}
     * @param caFile see {@link #caFile()}
     * @param tokenFile see {@link #tokenFile()}
     * @throws IllegalArgumentException if a setting is not valid
     */
    public Issuer(
            String name,
            URI url,
            String audience,
            @Nullable String client,
            String nameClaim,
            String groupsClaim,
            List<String> scopes,
            @Nullable URI keysUrl,
            @Nullable Path keysFile,
            @Nullable Path caFile,
            @Nullable Path tokenFile) {
        this(
                name,
                url,
                audience,
                client,
                nameClaim,
                groupsClaim,
                scopes,
                keysUrl,
                keysFile,
                caFile,
                tokenFile,
                null,
                null,
                null);
    }

    /**
     * Creates an issuer with the default claims and scopes, whose keys are found by discovery.
     *
     * @param name the server's name for the issuer
     * @param url the exact value of the claim {@code iss}
     * @param audience the value that the claim {@code aud} must have or include
     * @param client the id of the public client for the page and the shell; null if only programs log in
     * @throws IllegalArgumentException if a setting is not valid
     */
    public Issuer(String name, URI url, String audience, @Nullable String client) {
        this(name, url, audience, client, NAME_CLAIM, GROUPS_CLAIM, SCOPES, null, null, null, null);
    }

    /**
     * Returns whether an address is fit for keys and tokens: nobody on the network can read or forge its traffic.
     *
     * @param address an address of an issuer
     * @return true for HTTPS, and for HTTP to this machine, without a user or a fragment
     */
    public static boolean isProtected(URI address) {
        String host = address.getHost();
        if (host == null || address.getRawUserInfo() != null || address.getRawFragment() != null) {
            return false;
        }
        return "https".equals(address.getScheme())
                || ("http".equals(address.getScheme()) && LOOPBACK.matcher(host).matches());
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
