package io.revtree.service.request;

import java.util.List;
import java.util.stream.Stream;

/**
 * The facts about the texts of a write that its messages no longer show.
 *
 * @param isFromFiles whether the edits were read from files, which can be older than the tree although the write has a base
 * @param emptyLists the inheritable lists and maps that the texts spell as empty
 * @param advice the findings of the readers, with codes of {@link AdviceCode#OF_READERS}
 */
public record WriteInput(boolean isFromFiles, List<EmptyList> emptyLists, List<Advice> advice) {

    /** The input of a write without texts. */
    public static final WriteInput NONE = new WriteInput(false, List.of(), List.of());

    /** An empty list or map, by the path of its node and its field there. */
    public record EmptyList(String path, String field) {}

    /** Returns this input with further empty lists. */
    public WriteInput with(List<EmptyList> more) {
        return more.isEmpty()
                ? this
                : new WriteInput(
                        isFromFiles,
                        Stream.concat(emptyLists.stream(), more.stream()).toList(),
                        advice);
    }
}
