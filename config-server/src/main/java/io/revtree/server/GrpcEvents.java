package io.revtree.server;

import io.revtree.CommitId;
import io.revtree.Committed;
import io.revtree.ConfigEvent;
import io.revtree.Resync;
import io.revtree.Skipped;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.WatchEvent;
import java.util.List;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Events as messages of a gRPC call. */
record GrpcEvents() implements EventFormat {

    @Override
    public byte[] position(CommitId commit) {
        return GrpcCall.frame(
                WatchEvent.newBuilder().setPosition(commit.toString()).build());
    }

    @Override
    public void endDeleted(String branch, Response response, Callback callback) {
        GrpcReply.fail(WatchResource.deleted(branch), response.getRequest(), response, callback);
    }

    @Override
    public byte[] event(ConfigEvent event) {
        WatchEvent.Builder message =
                WatchEvent.newBuilder().setPosition(event.upTo().toString());
        if (event instanceof Committed committed) {
            FirstChanges changes = FirstChanges.of(committed.changes());
            message.setCommit(TreeMessages.result(new CommitOutcome(committed.commit(), changes, List.of())));
        } else if (event instanceof Skipped skipped) {
            FirstChanges changes = FirstChanges.of(skipped.changes());
            message.setSkipped(TreeProtos.Skipped.newBuilder()
                    .setFrom(skipped.from().id().toString())
                    .setTo(skipped.to().id().toString())
                    .addAllChanges(TreeMessages.changes(changes))
                    .setChangeCount(changes.count()));
        } else if (event instanceof Resync resync) {
            message.setState(TreeMessages.commit(resync.snapshot().commit()));
        } else {
            throw new IllegalStateException("unknown event " + event);
        }
        return GrpcCall.frame(message.build());
    }
}
