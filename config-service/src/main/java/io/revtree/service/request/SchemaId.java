package io.revtree.service.request;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The hash by which a server and its clients name a schema. */
public final class SchemaId {

    private SchemaId() {}

    /** Returns the id for the full name of a root type and the encoded files, in hex digits. */
    public static String of(String root, byte[] files) {
        try {
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            hash.update((root + "\n").getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash.digest(files));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
