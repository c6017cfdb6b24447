package io.revtree.store.postgres;

import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.postgresql.ssl.NonValidatingFactory;
import org.postgresql.ssl.WrappedFactory;

/** The bridge from {@link TlsSettings}, which reads more kinds of keys than pgjdbc, to the driver, which accepts only texts as settings. */
final class PostgresTls {

    private static final String FILES = "revtree.tls.files";
    private static final String VERIFIES = "revtree.tls.verifies";

    private PostgresTls() {}

    /** Makes the driver use these options of {@link TlsSettings}. It checks the server's name itself, as sslmode demands. */
    static void select(Properties properties, Map<String, String> options, boolean verifies) {
        properties.put("sslfactory", Sockets.class.getName());
        properties.put(VERIFIES, String.valueOf(verifies));
        properties.put(
                FILES,
                options.entrySet().stream()
                        .map(option -> option.getKey() + "=" + StoreUrl.encode(option.getValue()))
                        .collect(Collectors.joining("&", "postgresql:?", "")));
    }

    static TlsSettings settings(Properties properties) {
        return TlsSettings.of(StoreUrl.parse(properties.getProperty(FILES)));
    }

    /** The factory of TLS sockets, which the driver creates by reflection for each connection. */
    public static final class Sockets extends WrappedFactory {

        public Sockets(Properties properties) throws GeneralSecurityException {
            TlsSettings tls = settings(properties);
            KeyManagerFactory keys = tls.keys();
            TrustManager trust = Boolean.parseBoolean(properties.getProperty(VERIFIES))
                    ? tls.trustManager()
                    : new NonValidatingFactory.NonValidatingTM();
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys == null ? null : keys.getKeyManagers(), new TrustManager[] {trust}, null);
            factory = context.getSocketFactory();
        }

        @Override
        public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
            plain.setSoLinger(true, 1); // otherwise, closing waits for a write that a frozen server never takes
            return super.createSocket(plain, host, port, autoClose);
        }
    }
}
