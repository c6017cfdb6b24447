package io.revtree.server.transport;

import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http2.HTTP2Cipher;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/**
 * Certificate files for TLS on the server's port. New connections use the files as they are then.
 *
 * @param certificate the PEM file with the certificate, and those between it and its authority
 * @param key the PEM file with its private key
 * @param clientAuthorities the PEM file with the authorities whose certificates are a login; null if none are
 */
public record PortTls(Path certificate, Path key, @Nullable Path clientAuthorities) {

    /**
     * Returns the protocols of the port: HTTP/2 and HTTP/1.1 within TLS, as the client chooses.
     *
     * @throws io.revtree.store.InvalidStoreUrlException if a file does not contain what it should
     */
    public List<ConnectionFactory> protocols(HttpConfiguration http) {
        HttpConfiguration secure = new HttpConfiguration(http);
        // SiteGuard decides which names are the server's own, with and without TLS.
        secure.addCustomizer(new SecureRequestCustomizer(false));
        SslContextFactory.Server tls = new SslContextFactory.Server();
        String files = "https://localhost?cert=" + StoreUrl.encode(certificate.toString()) + "&key="
                + StoreUrl.encode(key.toString())
                + (clientAuthorities == null ? "" : "&ca=" + StoreUrl.encode(clientAuthorities.toString()));
        tls.setSslContext(TlsSettings.of(StoreUrl.parse(files)).context());
        tls.setWantClientAuth(clientAuthorities != null);
        tls.setCipherComparator(HTTP2Cipher.COMPARATOR);
        ALPNServerConnectionFactory choice = new ALPNServerConnectionFactory();
        HttpConnectionFactory http1 = new HttpConnectionFactory(secure);
        choice.setDefaultProtocol(http1.getProtocol());
        return List.of(
                new SslConnectionFactory(tls, choice.getProtocol()),
                choice,
                Http2Settings.apply(new HTTP2ServerConnectionFactory(secure)),
                http1);
    }
}
