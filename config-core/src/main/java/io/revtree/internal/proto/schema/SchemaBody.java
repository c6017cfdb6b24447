package io.revtree.internal.proto.schema;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.option.OwnerOption;
import io.revtree.internal.proto.wire.ByteReader;
import io.revtree.internal.proto.wire.ByteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The body of a schema's object in a store. Required features follow the files, where releases 0.1 and 0.2 expect the
 * end. Such a program therefore cannot decode the schema, and commits nothing on top of it.
 *
 * @param root the full name of the root message
 * @param files an encoded FileDescriptorSet
 * @param required the features that every program must know, sorted; any of them needs format version 2
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SchemaBody(String root, byte[] files, List<String> required) {

    /** The feature of a reconciler's side branch that has waves. Its state needs it, not its types. */
    public static final String ROLLOUTS = "rollouts";

    /** The same for waves that follow changes, which release 0.4 would pass by. */
    public static final String WAVES = "waves";

    /** The same for waves with a canary for each kind, which release 0.5 would call together. */
    public static final String CANARY_KINDS = "canary_kinds";

    /** The same for a reconciler that the servers run for agents. */
    public static final String AGENTS = "agents";

    /** The same while a target is held for its agent's unknown call, since release 0.4 would call it at the next commit. */
    public static final String DISPUTES = "disputes";

    /** The same for a reconciler that knows its devices by a field, which release 0.4 would wipe. */
    public static final String IDENTITY = "identity";

    /** The same for a reconciler whose calls have the native form, which release 0.4 cannot write. */
    public static final String NATIVE = "native";

    /** The feature of the proposals' side branch that releases 0.5 and 0.6 have stored while protections required approvers. */
    private static final String REQUIRED_APPROVERS = "required_approvers";

    /** The same from release 0.6, while an open proposal had lost an approval. */
    private static final String WITHDRAWALS = "withdrawals";

    private static final Pattern FEATURE = Pattern.compile("[a-z_]{1,64}");

    /**
     * Splits a body into its parts.
     *
     * @throws CorruptObjectException for other bytes
     */
    public static SchemaBody parse(byte[] body) {
        ByteReader reader = new ByteReader(body);
        String root = reader.string();
        byte[] files = reader.bytes();
        List<String> required = new ArrayList<>();
        String previous = "";
        while (!reader.atEnd()) {
            String feature = reader.string();
            if (!FEATURE.matcher(feature).matches() || feature.compareTo(previous) <= 0) {
                throw new CorruptObjectException("the files of a schema are not followed by sorted names of features");
            }
            required.add(feature);
            previous = feature;
        }
        return new SchemaBody(root, files, List.copyOf(required));
    }

    /** Returns the same types with other features. */
    public SchemaBody requiring(List<String> features) {
        return new SchemaBody(root, files, features);
    }

    /** Returns the body with the features that follow from its types. */
    SchemaBody ofTypes() {
        return requiring(required.stream()
                .filter(feature -> !List.of(
                                ROLLOUTS,
                                WAVES,
                                CANARY_KINDS,
                                AGENTS,
                                DISPUTES,
                                IDENTITY,
                                NATIVE,
                                REQUIRED_APPROVERS,
                                WITHDRAWALS)
                        .contains(feature))
                .toList());
    }

    public byte[] encode() {
        ByteWriter body = new ByteWriter();
        body.string(root);
        body.bytes(files);
        required.forEach(body::string);
        return body.toByteArray();
    }

    /** Throws {@link UnreadableTreeException} if a required feature is one of a later release. */
    void checkKnown() {
        List<String> unknown = new ArrayList<>(required);
        unknown.removeAll(Arrays.stream(OwnerOption.values())
                .map(option -> option.feature)
                .toList());
        unknown.removeAll(List.of(MigrationLog.FEATURE, MigrationLog.NAMES_FEATURE));
        if (!unknown.isEmpty()) {
            throw new UnreadableTreeException("the stored schema requires " + SchemaProblems.firstOf(unknown)
                    + ", which this release does not have; use a newer version of the program");
        }
    }
}
