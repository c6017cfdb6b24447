package io.revtree.service.notify;

import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.EventRecords;
import io.revtree.proposal.CommentProtos.StoredComment;
import io.revtree.proposal.ProposalProtos.Entry;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The comments on proposals, without their texts. A position has the serial number of a comment. */
record CommentEvents(ConfigRoot root, EventRecords records, Region paths) implements EventSource {
    @Override
    public Map<String, Long> present() {
        return Map.of(EndedRecords.ENDED, read().last());
    }

    @Override
    public List<Advance> after(Map<String, Long> position) {
        Map<String, Long> next = new HashMap<>(position);
        return read().after(next, records.clock().instant(), comment -> {
            next.put(EndedRecords.ENDED, comment.getSerial());
            return List.of(new Advance(String.valueOf(comment.getToken()), next, () -> event(comment)));
        });
    }

    private EndedRecords<StoredComment> read() {
        return new EndedRecords<>(
                EventKind.COMMENT, Bridge.CORE.proposalRecords(root).comments().recent(), StoredComment::getSerial);
    }

    private @Nullable Notification event(StoredComment comment) {
        Instant time = Notification.time(comment.getTime());
        for (Entry entry : records.proposals()) {
            if (entry.getToken() == comment.getProposal()) {
                Notification event = ProposalEvents.about(
                        root,
                        paths,
                        entry,
                        new Notification(
                                "comment",
                                time,
                                "Comment on proposal " + entry.getId(),
                                "/proposals/" + entry.getId()));
                return event == null ? null : event.with("author", comment.getAuthor());
            }
        }
        return Notification.gap(EventKind.COMMENT, time, "the proposal of a comment is no longer stored");
    }
}
