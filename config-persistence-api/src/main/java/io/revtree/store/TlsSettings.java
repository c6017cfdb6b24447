package io.revtree.store;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.KeyStoreBuilderParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Settings for TLS from the options of a {@link StoreUrl}, for stores whose servers are reached over TLS.
 *
 * <p>The files are read again for each new connection. So renewed certificates and keys take effect without a restart;
 * connections that are open stay open. Thread-safe.
 */
public final class TlsSettings {

    private static final String CA = "ca";
    private static final String CERTIFICATE = "cert";
    private static final String KEY = "key";
    private static final String KEY_PASSWORD = "keyPassword";
    private static final String KEY_STORE = "keystore";
    private static final String KEY_STORE_PASSWORD = "keystorePassword";

    private static final List<StoreOption> OPTIONS = List.of(
            new StoreOption(CA, "PEM file of trusted CA certificates; default: those of the JVM", null),
            new StoreOption(CERTIFICATE, "PEM file with the certificate of this client; needs key", null),
            new StoreOption(KEY, "PEM file with the private key of cert (PKCS#8, PKCS#1 or SEC 1)", null),
            new StoreOption(KEY_PASSWORD, "password of that key, if it is encrypted", null),
            new StoreOption(KEY_STORE, "PKCS#12 file with both, instead of cert and key", null),
            new StoreOption(KEY_STORE_PASSWORD, "password of that file", null));

    private static final char[] NO_PASSWORD = {};

    private final TrustManagerFactory trust;
    private final @Nullable KeyManagerFactory keys;

    private TlsSettings(TrustManagerFactory trust, @Nullable KeyManagerFactory keys) {
        this.trust = trust;
        this.keys = keys;
    }

    /**
     * Returns the options that {@link #of} understands, to be listed by {@link KvStoreProvider#options}.
     *
     * @return the options
     */
    public static List<StoreOption> options() {
        return OPTIONS;
    }

    /**
     * Reads the files that a URL names.
     *
     * @param url the URL of a store
     * @return its settings for TLS
     * @throws InvalidStoreUrlException if a file cannot be read or does not contain what its option says
     */
    public static TlsSettings of(StoreUrl url) {
        try {
            return new TlsSettings(trust(url), keys(url));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM lacks TLS", e);
        }
    }

    /**
     * Refuses a URL that names files for TLS though its connections do not use TLS.
     *
     * @param url the URL of a store
     * @param remedy what to write to use TLS, such as {@code write rediss://}
     * @throws InvalidStoreUrlException if the URL has an option for TLS
     */
    public static void refuseOptions(StoreUrl url, String remedy) {
        for (StoreOption option : OPTIONS) {
            if (url.option(option.name()) != null) {
                throw new InvalidStoreUrlException("option " + option.name() + " of " + url + " is for TLS; " + remedy);
            }
        }
    }

    /**
     * Returns whether the server ended a TLS handshake or session without a reason: it closed the connection, or did not answer.
     * Servers and balancers do so while they restart or are overloaded, so trying again may help. After any other
     * failure, a certificate or a setting must be corrected first.
     *
     * @param failure the exception of a handshake
     * @return whether it only broke off
     */
    public static boolean isCutOff(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof EOFException
                    || cause instanceof SocketException
                    || cause instanceof SocketTimeoutException
                    || cause instanceof ClosedChannelException) {
                return true;
            }
            // Netty's own exceptions, which have no cause.
            String message = String.valueOf(cause.getMessage());
            if (cause instanceof SSLException
                    && (message.startsWith("Connection closed while")
                            || message.startsWith("handshake timed out")
                            || message.equals("SSLEngine closed already"))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the authorities to trust.
     *
     * @return a factory that is initialized with them
     */
    public TrustManagerFactory trust() {
        return trust;
    }

    /**
     * Returns the certificate and the key of the client.
     *
     * @return a factory that is initialized with them; null if the URL names none
     */
    public @Nullable KeyManagerFactory keys() {
        return keys;
    }

    /**
     * Returns the trust manager for X.509 certificates, which some clients want beside the context.
     *
     * @return the trust manager
     */
    public X509TrustManager trustManager() {
        return trustManager(trust);
    }

    /**
     * Creates a context with these settings.
     *
     * @return a new context
     */
    public SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys == null ? null : keys.getKeyManagers(), trust.getTrustManagers(), null);
            // A resumed session keeps the certificates of an earlier connection, even if they have been renewed.
            context.getClientSessionContext().setSessionTimeout(1);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM lacks TLS", e);
        }
    }

    private static TrustManagerFactory trust(StoreUrl url) throws GeneralSecurityException {
        TrustManagerFactory standard = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        if (url.option(CA) == null) {
            standard.init((KeyStore) null); // those of the JVM
            return standard;
        }
        RenewedFiles<X509ExtendedTrustManager> files =
                new RenewedFiles<>(url, List.of(CA), content -> trustIn(url, content.get(0)));
        return new RenewedTrustManager(files::current).factory(standard);
    }

    private static X509ExtendedTrustManager trustIn(StoreUrl url, String authorities) {
        try {
            KeyStore store = emptyStore();
            for (Certificate certificate : PemFile.certificates(authorities)) {
                store.setCertificateEntry(String.valueOf(store.size()), certificate);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return trustManager(factory);
        } catch (GeneralSecurityException | IOException e) {
            throw unusable(url, CA, "certificates in PEM form", e);
        }
    }

    private static X509ExtendedTrustManager trustManager(TrustManagerFactory factory) {
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509ExtendedTrustManager found) {
                return found;
            }
        }
        throw new IllegalStateException("this JVM checks no X.509 certificates");
    }

    private static @Nullable KeyManagerFactory keys(StoreUrl url) throws GeneralSecurityException {
        if ((url.option(CERTIFICATE) == null) != (url.option(KEY) == null)) {
            throw new InvalidStoreUrlException(
                    url + " has only one of the options cert and key; name both files, or neither");
        }
        if (url.option(KEY_STORE) != null && url.option(CERTIFICATE) != null) {
            throw new InvalidStoreUrlException(
                    url + " names a client certificate twice; give either keystore, or cert and key");
        }
        if (url.option(KEY_STORE) != null) {
            return keys(new RenewedFiles<>(url, List.of(KEY_STORE), content -> storeIn(url, content.get(0))));
        }
        return url.option(CERTIFICATE) == null
                ? null
                : keys(new RenewedFiles<>(
                        url, List.of(CERTIFICATE, KEY), content -> storeOf(url, content.get(0), content.get(1))));
    }

    /** Returns a factory whose key manager asks for the present store at each connection. */
    private static KeyManagerFactory keys(RenewedFiles<KeyStore> files) throws GeneralSecurityException {
        KeyStore.Builder present = new KeyStore.Builder() {
            @Override
            public KeyStore getKeyStore() {
                return files.current();
            }

            @Override
            public KeyStore.ProtectionParameter getProtectionParameter(String alias) {
                return new KeyStore.PasswordProtection(NO_PASSWORD);
            }
        };
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(new KeyStoreBuilderParameters(present));
        return factory;
    }

    private static KeyStore storeOf(StoreUrl url, String certificates, String key) {
        Certificate[] chain;
        try {
            chain = PemFile.certificates(certificates).toArray(new Certificate[0]);
        } catch (GeneralSecurityException e) {
            throw unusable(url, CERTIFICATE, "certificates in PEM form", e);
        }
        try {
            char[] password = url.option(KEY_PASSWORD, "").toCharArray();
            KeyStore store = emptyStore();
            store.setKeyEntry("client", PemFile.privateKey(key, chain[0].getPublicKey(), password), NO_PASSWORD, chain);
            return store;
        } catch (GeneralSecurityException | IOException e) {
            throw unusable(url, KEY, "the private key of the certificate in cert, in PEM form", e);
        }
    }

    private static KeyStore storeIn(StoreUrl url, String file) {
        char[] password = url.option(KEY_STORE_PASSWORD, "").toCharArray();
        try {
            KeyStore given = KeyStore.getInstance("PKCS12");
            given.load(new ByteArrayInputStream(file.getBytes(StandardCharsets.ISO_8859_1)), password);
            KeyStore store = emptyStore();
            for (String alias : Collections.list(given.aliases())) {
                if (given.isKeyEntry(alias)) {
                    store.setKeyEntry(
                            alias, given.getKey(alias, password), NO_PASSWORD, given.getCertificateChain(alias));
                }
            }
            return store;
        } catch (GeneralSecurityException | IOException e) {
            throw unusable(url, KEY_STORE, "a PKCS#12 store that keystorePassword opens", e);
        }
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static InvalidStoreUrlException unusable(StoreUrl url, String option, String expected, Exception cause) {
        return new InvalidStoreUrlException(
                "the file " + url.option(option) + " of option " + option + " does not contain " + expected + ": "
                        + cause.getMessage(),
                cause);
    }
}
