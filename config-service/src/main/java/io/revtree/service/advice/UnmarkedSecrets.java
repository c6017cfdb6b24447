package io.revtree.service.advice;

import com.google.protobuf.Message;
import io.revtree.Schema;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.shape.LikelySecretSearch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The search of a change for new values that are likely secrets, but that the schema does not mark. */
final class UnmarkedSecrets {

    private UnmarkedSecrets() {}

    static Stream<Advice> advice(AdvisedWrite write) {
        Intent intent = write.intent();
        // The marks of a schema that was inferred from files are guesses. An owner who wrote the schema has decided on
        // each field.
        boolean isTyped = !intent.edits().isEmpty() && !intent.mayBeOutdated();
        if ((isTyped && !FileForm.hasPlainSpelling(write.schema().root().getFile())) || !write.writesValues()) {
            return Stream.empty();
        }
        Schema schema = write.after().schema();
        if (intent.mayBeOutdated() && !mayHaveAny(intent.edits(), schema)) {
            return Stream.empty();
        }
        LikelySecretSearch search = new LikelySecretSearch(schema);
        write.diff().forEach(change -> Optional.ofNullable(change.after()).ifPresent(search::add));
        Places added = new Places();
        if (search.judge()) {
            write.diff()
                    .forEach(change -> search.addedBy(change).forEach(field -> added.add(change.path() + " " + field)));
        }
        return added.advice(
                AdviceCode.UNMARKED_SECRET,
                places -> "likely secrets are not marked, so the history "
                        + (write.outcome().isCommitted() ? "keeps" : "would keep")
                        + " them in plain text: " + places
                        + "; remove and replace them. To store such values, an admin marks the"
                        + " field in the schema with [(revtree.secret) = true], or if it is harmless with [(revtree.not_secret) = true]");
    }

    /** The nodes of an import are at hand, whereas those of its change must be decoded. */
    private static boolean mayHaveAny(List<Edit> edits, Schema schema) {
        LikelySecretSearch search = new LikelySecretSearch(schema);
        for (Edit edit : edits) {
            if (edit instanceof Edit.Update update && !(update.patch() instanceof Patch.Fields)) {
                return true;
            }
            nodes(edit).forEach(search::add);
        }
        return search.judge();
    }

    private static List<Message> nodes(Edit edit) {
        return switch (edit) {
            case Edit.Put put -> List.of(put.value());
            case Edit.Add add -> List.of(add.value());
            case Edit.Update(String _, Patch.Fields fields) -> List.of(fields.values());
            case Edit.PutChildren all -> all.children();
            case Edit.Update _, Edit.Move _, Edit.Remove _ -> List.of();
        };
    }
}
