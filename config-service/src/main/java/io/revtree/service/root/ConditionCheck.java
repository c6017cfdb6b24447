package io.revtree.service.root;

import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.NodeNotFoundException;
import io.revtree.service.request.Condition;
import io.revtree.service.request.ContentTag;
import io.revtree.service.request.Edit;
import io.revtree.service.request.RequestException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The check of a request's conditions in a transaction, whose commit then depends on them until it has landed. */
final class ConditionCheck {

    private final ConfigTransaction transaction;
    private final ConfigSnapshot head;

    /** The places that edits replace or remove with everything below them. */
    private final Set<ConfigPath> replaced = new HashSet<>();

    /** @param head the state whose schema spells the paths */
    ConditionCheck(ConfigTransaction transaction, ConfigSnapshot head, List<Edit> edits) {
        this.transaction = transaction;
        this.head = head;
        for (Edit edit : edits) {
            if (edit instanceof Edit.Put put
                    ? put.isWhole()
                    : edit instanceof Edit.Remove || edit instanceof Edit.Move || edit instanceof Edit.PutChildren) {
                replaced.add(head.canonicalPath(edit.path()));
            }
        }
    }

    void require(Condition condition) {
        switch (condition) {
            case Condition.Unchanged(String path) ->
                transaction.require(head.canonicalPath(path).toString());
            case Condition.Absent(String path) -> {
                if (transaction.exists(path)) {
                    throw RequestException.conditionFailed(path + " exists already");
                }
                transaction.require(path);
            }
            case Condition.Present(String path) -> {
                if (!transaction.exists(path)) {
                    throw RequestException.conditionFailed(path + " does not exist any more");
                }
            }
            case Condition.Tagged tagged -> requireTag(tagged);
        }
    }

    private void requireTag(Condition.Tagged condition) {
        String path = condition.path();
        boolean isWhole = replaced.contains(head.canonicalPath(path)) || condition.isWhole();
        List<ContentTag> tags = condition.tags().stream()
                .map(ContentTag::parse)
                .filter(Objects::nonNull)
                .toList();
        if (tags.isEmpty()) {
            throw foreign(condition.tags().get(0), path);
        }
        if (tags.stream().anyMatch(ContentTag::isEffective)) {
            throw RequestException.conditionFailed("the tag is for the effective values of " + path
                    + ", but a write changes the node's own values; read it without effective");
        }
        boolean isTooShallow = false;
        for (ContentTag tag : tags) {
            if (isWhole && tag.depth() >= 0) {
                isTooShallow = true;
            } else if (isOf(tag, path)) {
                transaction.require(path, tag.depth(), tag.content());
                return;
            }
        }
        throw RequestException.conditionFailed(
                isTooShallow
                        ? "the tag covers less of " + path
                                + " than this request changes; take the tag of a read with depth=all"
                        : path + " has changed or does not exist any more; read it again");
    }

    /** Returns whether a place has the content of a tag. A single child has content also while it is unset. */
    private boolean isOf(ContentTag tag, String path) {
        try {
            return transaction.revision(path, tag.depth()).equals(tag.content());
        } catch (NodeNotFoundException e) {
            return false;
        }
    }

    /** Returns the refusal of a tag that does not have the form that the service gives for a resource. */
    static RequestException foreign(String tag, String resource) {
        return RequestException.conditionFailed("\"" + tag + "\" is not an entity tag that this server gives for "
                + resource + "; send the ETag of a GET as it is, and check that no proxy alters it");
    }
}
