package io.revtree.server.grpc;

import static io.revtree.server.message.RequestFields.optional;

import io.revtree.server.message.RequestFields;
import io.revtree.server.message.TreeMessages;
import io.revtree.service.TreeService;
import io.revtree.service.request.RequestException;
import io.revtree.v1.TreeProtos.DeadlineInfo;
import io.revtree.v1.TreeProtos.DeadlineRequest;
import io.revtree.v1.TreeProtos.ExtendRequest;
import io.revtree.v1.TreeProtos.ListUnconfirmedResponse;
import java.time.Duration;

/** Translations of the methods about commits that wait for a confirmation. */
final class DeadlineCalls {

    private DeadlineCalls() {}

    static ListUnconfirmedResponse list(TreeService tree) {
        ListUnconfirmedResponse.Builder response = ListUnconfirmedResponse.newBuilder();
        tree.confirmations().unconfirmed().forEach(status -> response.addCommits(TreeMessages.deadline(status)));
        return response.build();
    }

    static DeadlineInfo status(TreeService tree, DeadlineRequest request) {
        return TreeMessages.deadline(tree.confirmations().status(optional(request.getRev())));
    }

    static DeadlineInfo confirm(Exchange exchange, DeadlineRequest request) {
        return TreeMessages.deadline(exchange.tree().confirmations().confirm(optional(request.getRev())));
    }

    static DeadlineInfo extend(Exchange exchange, ExtendRequest request) {
        if (!request.hasBy()) {
            throw RequestException.malformed("the field by is missing; give the time to add");
        }
        Duration more = RequestFields.duration("by", request.getBy());
        return TreeMessages.deadline(exchange.tree().confirmations().extend(optional(request.getRev()), more));
    }

    static DeadlineInfo rollback(Exchange exchange, DeadlineRequest request) {
        return TreeMessages.deadline(exchange.tree().confirmations().rollback(optional(request.getRev())));
    }
}
