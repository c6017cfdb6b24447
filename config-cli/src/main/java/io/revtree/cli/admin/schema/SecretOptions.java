package io.revtree.cli.admin.schema;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.cli.proto.SealWithFile;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.internal.bridge.StoredFiles;
import io.revtree.service.text.Text;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code init} and {@code schema} that declare secrets and their key. They override annotations. */
final class SecretOptions {

    private static final String MARKED = "marked";

    @Option(
            names = "--secret",
            paramLabel = "FIELD",
            description =
                    "Seal the values of a field: [pkg.]Message.field, or 'marked' for all fields with debug_redact"
                            + " or Envoy's sensitive. Needs a key and format version 2.")
    private List<String> secret = List.of();

    @Option(
            names = "--no-secret",
            paramLabel = "FIELD",
            description = "Do not seal the values of a field. Sealed values stay as they are.")
    private List<String> notSecret = List.of();

    @Option(
            names = "--seal-with",
            paramLabel = "FILE",
            description =
                    "Seal secrets with the key in a file of revtree keygen, or with the public key that it prints."
                            + " The tree stores only the public key.")
    private @Nullable Path sealWith;

    /** The content of the file, which a pipe gives only once. */
    private @Nullable SealWithFile key;

    /** Returns whether any of the options is given. */
    boolean isGiven() {
        return !secret.isEmpty() || !notSecret.isEmpty() || sealWith != null;
    }

    /** Refuses options that contradict each other, and reads the key. */
    void check() {
        if (notSecret.contains(MARKED)) {
            throw new UsageFault("--no-secret takes single fields; write each as pkg.Message.field");
        }
        checkDisjoint();
        key = sealWith == null ? null : SealWithFile.read(sealWith);
    }

    private void checkDisjoint() {
        if (!Collections.disjoint(secret, notSecret)) {
            throw new UsageFault("--secret and --no-secret name the same field; give one of them");
        }
    }

    /** Declares what the options say about the fields of some files. */
    void addTo(Schema.Builder schema, FileDescriptorSet files) {
        Set<String> fields = new StoredFiles(files).fields();
        secret = secret.stream().map(name -> fullName(name, fields)).toList();
        notSecret = notSecret.stream().map(name -> fullName(name, fields)).toList();
        checkDisjoint();
        if (secret.contains(MARKED)) {
            schema.markedSecrets();
        }
        secret.stream().filter(field -> !field.equals(MARKED)).forEach(schema::secret);
        notSecret.forEach(field -> schema.secret(field, false));
        if (key != null) {
            schema.sealWith(key.publicKey());
        }
    }

    /**
     * Completes a name that lacks its package. A place as {@code infer} spells it is refused with the likely fields, since a mark holds
     * wherever its message is used. The schema refuses any other unknown name.
     */
    private static String fullName(String name, Set<String> fields) {
        boolean isPlace = name.startsWith("/");
        if (fields.contains(name) || !(isPlace || name.contains("."))) {
            return name;
        }
        String end = "." + (isPlace ? name.replaceFirst(".*[ .]", "") : name);
        List<String> matches =
                fields.stream().filter(field -> field.endsWith(end)).sorted().toList();
        if (matches.size() > (isPlace ? 0 : 1)) {
            throw new UsageFault(Text.plain(name) + (isPlace ? " is a place, not a field" : " fits several fields")
                    + "; write one of: " + String.join(", ", matches));
        }
        return matches.isEmpty() ? name : matches.get(0);
    }

    /** Returns the keys in the file of {@code --seal-with} if they have the private part of a key; else null. */
    @Nullable
    Keyring keyringWith(@Nullable String publicKey) {
        Keyring keyring = key == null ? null : key.keyring();
        return keyring == null || publicKey == null || keyring.find(Keyring.idOf(publicKey)) == null ? null : keyring;
    }

    /** Refuses a schema for the tree that has secrets and no usable key. */
    void checkKeyOf(Schema result) {
        String publicKey = result.sealingKey();
        if (publicKey == null && !result.secretFields().isEmpty()) {
            throw new CommandFault(
                    "the schema has " + Text.count(result.secretFields().size(), "secret", "secrets")
                            + " and no key; make one with revtree keygen FILE, and give --seal-with FILE");
        }
        if (publicKey != null && key == null) {
            SealWithFile.check(publicKey, result + ": its sealing_key is wrong; ");
        }
    }

    /** Returns the fields of {@code --no-secret}. */
    List<String> plainFields() {
        return notSecret;
    }
}
