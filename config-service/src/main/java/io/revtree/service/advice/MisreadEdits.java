package io.revtree.service.advice;

import io.revtree.Schema;
import io.revtree.service.TreeState;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.value.Assignments;
import io.revtree.service.value.ValueFilter;
import java.util.List;
import java.util.stream.Stream;

/** The advice about edits whose words mean something else than they seem to. */
final class MisreadEdits {

    private MisreadEdits() {}

    /** The assignment of {@code null} clears every field but a text. */
    static Stream<Advice> nullTexts(AdvisedWrite write) {
        return write.intent().edits().stream()
                .flatMap(edit -> edit instanceof Edit.Update update
                                && update.patch() instanceof Patch.Assigned assigned
                                && assigned.assignments().stream().anyMatch(each -> each.endsWith("=null"))
                        ? nullTexts(write, update.path(), assigned.assignments())
                        : Stream.empty());
    }

    private static Stream<Advice> nullTexts(AdvisedWrite write, String path, List<String> assignments) {
        TreeState state = write.before();
        return write.nodesOf(path, 1).stream()
                .filter(state::exists)
                .flatMap(
                        node -> Assignments.toSet(assignments, state.get(node, 0), state.schema()).nullTexts().stream())
                .map(field -> AdviceCode.NULL_AS_TEXT.at(
                        path + " " + field,
                        field + " gets the text \"null\"; to empty it, write " + field + "="
                                + (state.schema().layers().isEmpty()
                                        ? ""
                                        : ", and to inherit it, remove it with rm --field " + field)));
    }

    static Stream<Advice> conditionsOnInherited(AdvisedWrite write) {
        List<String> where = write.intent().where();
        Schema schema = write.schema();
        if (where == null || schema.layers().isEmpty()) {
            return Stream.empty();
        }
        String pattern = write.intent().edits().get(0).path();
        String note = ValueFilter.noteOnInheritable(where, pattern, schema);
        return note == null ? Stream.empty() : Stream.of(AdviceCode.IGNORES_INHERITED.at(pattern, note));
    }
}
