package io.revtree.server.login;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import org.eclipse.jetty.io.EndPoint.SslSessionData;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Login by the client certificate of a TLS connection, which an authority of the server has signed. Its common name is the
 * caller, whose role is that of the token of the same name. Thread-safe.
 *
 * @param tokens the login by tokens
 * @param byName returns the caller of the token with a name; null if there is none
 */
public record CertificateLogin(Login tokens, Function<String, @Nullable Caller> byName) implements Login {

    @Override
    public @Nullable Caller caller(Request request) {
        if (!(request.getAttribute(SslSessionData.ATTRIBUTE) instanceof SslSessionData tls)) {
            return null;
        }
        X509Certificate[] certificates = tls.peerCertificates();
        if (certificates == null || certificates.length == 0) {
            return null;
        }
        if (Login.token(request) != null) {
            return tokens.caller(request);
        }
        String name = commonName(certificates[0]);
        Caller known = name == null ? null : byName.apply(name);
        // A browser sends the certificate with requests of other pages too, as it does with cookies.
        boolean isBrowser = request.getHeaders().contains("Sec-Fetch-Site")
                || request.getHeaders().contains("Origin");
        return known == null
                ? null
                : new Caller(known.name(), known.role(), isBrowser, known.login(), false, null, known.tokenSeries());
    }

    /** Returns the common name; null if there is none, or several. */
    private static @Nullable String commonName(X509Certificate certificate) {
        try {
            List<String> names = new LdapName(
                            certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> String.valueOf(part.getValue()))
                            .toList();
            return names.size() == 1 ? names.get(0) : null;
        } catch (InvalidNameException e) {
            return null;
        }
    }
}
