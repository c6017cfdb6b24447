package io.revtree.it.stand;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Certificate authority with certificates for local servers and one client, kept in the build folder.
 *
 * @param authority certificate of the authority, as PEM
 * @param server certificate of the server, as PEM
 * @param key private key of the server, as PEM
 * @param client certificate of the client, as PEM
 * @param clientKey private key of the client, as PEM
 */
record Certificates(String authority, String server, String key, String client, String clientKey) {

    /** Password of key stores. */
    static final String PASSWORD = "changeit";

    private static final int KEYTOOL_SECONDS = 60;
    private static final Path FOLDER = Path.of(System.getProperty("basedir", "."), "target", "certificates");

    /** Certificates of all servers. */
    static final Certificates OF_SERVERS = named("servers");

    /**
     * Returns the certificates of a name; each name has an authority of its own. All JVMs of a build share them, because
     * making them takes longer than starting most servers.
     */
    static Certificates named(String name) {
        try {
            Path store = FOLDER.resolve(name + ".p12");
            if (Files.notExists(store)) {
                make(store);
            }
            KeyStore keys = KeyStore.getInstance("PKCS12");
            try (InputStream in = Files.newInputStream(store)) {
                keys.load(in, PASSWORD.toCharArray());
            }
            return new Certificates(
                    certificate(keys, "authority"),
                    certificate(keys, "server"),
                    key(keys, "server"),
                    certificate(keys, "client"),
                    key(keys, "client"));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("certificates cannot be made", e);
        }
    }

    /** Makes a key store, which other JVMs read as soon as it exists. */
    private static void make(Path store) throws IOException {
        Path folder = Files.createTempDirectory(Files.createDirectories(FOLDER), "unfinished-");
        try {
            Path unfinished = folder.resolve("keys.p12");
            keytool(unfinished, "authority", "-ext", "bc:c");
            keytool(unfinished, "server", "-signer", "authority", "-ext", "san=dns:localhost,ip:127.0.0.1");
            keytool(unfinished, "client", "-signer", "authority");
            Files.move(unfinished, store, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Processes.delete(folder);
        }
    }

    private static void keytool(Path store, String alias, String... more) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair"));
        command.addAll(List.of("-keystore", store.toString(), "-storetype", "PKCS12", "-storepass", PASSWORD));
        command.addAll(List.of("-alias", alias, "-dname", "CN=" + alias, "-validity", "3650"));
        command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1"));
        command.add("-J-XX:TieredStopAtLevel=1");
        command.addAll(List.of(more));
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (!keytool.waitFor(KEYTOOL_SECONDS, TimeUnit.SECONDS) || keytool.exitValue() != 0) {
                throw new IOException("keytool says: " + said);
            }
        } catch (InterruptedException e) {
            keytool.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private static String certificate(KeyStore keys, String alias) throws GeneralSecurityException {
        return pem("CERTIFICATE", keys.getCertificate(alias).getEncoded());
    }

    private static String key(KeyStore keys, String alias) throws GeneralSecurityException {
        return pem("PRIVATE KEY", keys.getKey(alias, PASSWORD.toCharArray()).getEncoded());
    }

    private static String pem(String kind, byte[] bytes) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n";
    }

    /** Returns the client's certificate and key as a PKCS#12 file with {@link #PASSWORD}. */
    byte[] clientStore() {
        try (ByteArrayOutputStream bytes = new ByteArrayOutputStream()) {
            clientKeys().store(bytes, PASSWORD.toCharArray());
            return bytes.toByteArray();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("the client's key store cannot be made", e);
        }
    }

    private KeyStore clientKeys() throws IOException, GeneralSecurityException {
        byte[] encoded = Base64.getMimeDecoder().decode(clientKey.replaceAll("-----[^-]*-----", ""));
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry(
                "client",
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded)),
                PASSWORD.toCharArray(),
                new Certificate[] {parsed(client)});
        return keys;
    }

    private static Certificate parsed(String pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Returns the sockets of a client that trusts the authority. */
    SocketFactory sockets() {
        try {
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            trusted.setCertificateEntry("authority", parsed(authority));
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(clientKeys(), PASSWORD.toCharArray());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("the certificate of the authority cannot be used", e);
        }
    }

    static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
