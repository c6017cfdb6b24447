package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.SecretException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.NodePair;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The check of secrets in files. Files live in Git, so their plain secrets are refused, and not sealed as those of an edit are. */
public final class FileSecrets {

    private static final int SHOWN_MAX = 100;

    private FileSecrets() {}

    /**
     * Returns the hashed tree of some files without white space around its sealed texts.
     *
     * @param head the tree into which the files are merged
     * @throws SecretException if the files have plain secrets
     */
    public static Tree admit(TreeSecrets secrets, Tree files, Tree head) {
        Tree trimmed = secrets.replaced(files, secrets.changes(null, files), EditSealer::trimmed);
        new UnquotedSecretCheck(secrets, secrets.changes(head, trimmed), List.of(new SourceTree(secrets, head)))
                .refuseNew();
        List<SecretValue> plain = new ArrayList<>(having(SecretValue.State.PLAIN, values(secrets, trimmed), secrets));
        if (plain.stream().anyMatch(SecretValue::isPlainScalar)) {
            // An earlier release can have left numbers plain, and an export has them.
            plain.removeAll(values(secrets, head).stream()
                    .filter(SecretValue::isPlainScalar)
                    .collect(Collectors.toSet()));
        }
        refuse(
                plain,
                "the files have plain secrets",
                "replace each by the text that revtree seal PATH FIELD prints"
                        + (plain.stream().anyMatch(SecretValue::isPlainScalar)
                                ? "; a number or a bool keeps its type if you store it with revtree set, and export the file again"
                                : ""));
        return trimmed;
    }

    /**
     * Refuses the texts of retired keys that are edits of the files.
     *
     * @param known the head and the bases of the files
     */
    public static void refuseRetired(TreeSecrets secrets, Tree files, List<Tree> known) {
        List<SecretValue> retired = having(SecretValue.State.RETIRED, values(secrets, files), secrets);
        if (!retired.isEmpty()) {
            Set<ByteString> stored = known.stream()
                    .flatMap(tree -> values(secrets, tree).stream())
                    .map(SecretValue::withContext)
                    .collect(Collectors.toSet());
            refuse(
                    retired.stream()
                            .filter(value -> !stored.contains(value.withContext()))
                            .toList(),
                    "the files have secrets that are not sealed with the key of the branch",
                    "seal the values anew with revtree seal, or export the folder again with --force, which overwrites all"
                            + " edits that were not applied");
        }
    }

    private static List<SecretValue> values(TreeSecrets secrets, Tree tree) {
        List<SecretValue> values = new ArrayList<>();
        for (NodePair node : secrets.changes(null, tree)) {
            values.addAll(secrets.in(node.place(), node.after()));
        }
        return values;
    }

    private static List<SecretValue> having(SecretValue.State state, List<SecretValue> values, TreeSecrets secrets) {
        return values.stream()
                .filter(value -> value.state(secrets.keyId()) == state)
                .toList();
    }

    private static void refuse(List<SecretValue> values, String problem, String remedy) {
        if (!values.isEmpty()) {
            String shown =
                    values.stream().limit(SHOWN_MAX).map(SecretValue::toString).collect(Collectors.joining(", "));
            String rest = values.size() > SHOWN_MAX ? " and " + (values.size() - SHOWN_MAX) + " more" : "";
            throw new SecretException(null, problem + " (" + shown + rest + "); " + remedy);
        }
    }
}
