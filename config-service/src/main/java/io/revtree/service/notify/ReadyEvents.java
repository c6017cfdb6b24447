package io.revtree.service.notify;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.internal.bridge.EventRecords;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.service.access.Permit;
import io.revtree.service.review.DecisiveApprovals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The approvals that make proposals ready to land. A position has the approvals of the open proposals that were judged already. It names
 * them without their times, so that a repeated approval is not news.
 */
record ReadyEvents(ConfigRoot root, EventRecords records, Region paths, Supplier<Permit> server)
        implements EventSource {

    private static final Logger LOG = LoggerFactory.getLogger(ReadyEvents.class);

    @Override
    public Map<String, Long> present() {
        return positionAfter(open());
    }

    @Override
    public List<Advance> after(Map<String, Long> position) {
        List<Entry> open = open();
        Map<String, Long> next = new HashMap<>(position);
        List<Advance> steps = new ArrayList<>();
        if (next.keySet().retainAll(positionAfter(open).keySet())) {
            steps.add(new Advance("gone", next, () -> null));
        }
        for (Entry entry : open) {
            List<Approval> earlier = entry.getApprovalsList().stream()
                    .filter(each -> position.containsKey(name(entry, each)))
                    .toList();
            if (earlier.size() < entry.getApprovalsCount()) {
                Approval newest = entry.getApprovals(entry.getApprovalsCount() - 1);
                next.putAll(positionAfter(List.of(entry)));
                steps.add(new Advance(
                        entry.getToken() + " " + newest.getTime(),
                        next,
                        () -> isDecided(entry, earlier) ? event(entry, newest) : null));
            }
        }
        return steps;
    }

    private List<Entry> open() {
        return records.proposals().stream()
                .filter(entry -> entry.getState() == Entry.State.OPEN)
                .toList();
    }

    private static Map<String, Long> positionAfter(List<Entry> entries) {
        Map<String, Long> position = new HashMap<>();
        entries.forEach(entry -> entry.getApprovalsList().forEach(each -> position.put(name(entry, each), 1L)));
        return position;
    }

    /** The claims of a login differ between sessions, so only the series of its token counts. */
    private static String name(Entry entry, Approval approval) {
        CRC32 sum = new CRC32();
        sum.update(approval.toBuilder().clearTime().clearLogin().build().toByteArray());
        sum.update(approval.getLogin().getTokenSeriesBytes().toByteArray());
        return entry.getId() + "-" + Long.toHexString(sum.getValue());
    }

    /** A proposal that cannot be tried is not ready, and must not silence the others. */
    private boolean isDecided(Entry entry, List<Approval> earlier) {
        try {
            return DecisiveApprovals.areAfter(earlier, root, server.get(), entry);
        } catch (ConfigException e) {
            LOG.debug("proposal {} cannot be tried", entry.getId(), e);
            return false;
        }
    }

    private @Nullable Notification event(Entry entry, Approval newest) {
        Notification event = new Notification(
                "proposal.ready",
                Notification.time(newest.getTime()),
                "Proposal " + entry.getId() + " is ready to land",
                "/proposals/" + entry.getId());
        return ProposalEvents.about(root, paths, entry, event.with("reason", "approved by " + newest.getApprover()));
    }
}
