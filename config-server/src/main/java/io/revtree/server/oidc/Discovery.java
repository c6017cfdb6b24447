package io.revtree.server.oidc;

import io.revtree.server.Issuer;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;

/** The discovery document of an issuer, which names its endpoints. */
record Discovery(URI address, Map<String, Object> members) {

    /**
     * Fetches the document.
     *
     * @throws IssuerFault if there is none, or it is that of another issuer
     */
    static Discovery fetch(IssuerHttp http) {
        String url = http.issuer().url().toString();
        URI address = URI.create(url.replaceFirst("/$", "") + "/.well-known/openid-configuration");
        Map<String, Object> members = http.get(address);
        if (!url.equals(members.get("issuer"))) {
            throw new IssuerFault(address + " names another issuer than " + url
                    + "; set url to the exact value of its member issuer");
        }
        return new Discovery(address, members);
    }

    /**
     * Returns the address in a member.
     *
     * @throws IssuerFault if there is none that is {@link Issuer#isProtected protected}
     */
    URI endpoint(String member) {
        try {
            URI endpoint = new URI(String.valueOf(members.get(member)));
            // Only an issuer on this machine may lead the server to plain ports of this machine.
            if (Issuer.isProtected(endpoint)
                    && (endpoint.getScheme().equals("https")
                            || address.getScheme().equals("http"))) {
                return endpoint;
            }
        } catch (URISyntaxException e) {
            throw new IssuerFault(address + ": " + member + " is not a URL", e);
        }
        throw new IssuerFault(address + ": " + member + " is missing, or does not begin with https://");
    }
}
