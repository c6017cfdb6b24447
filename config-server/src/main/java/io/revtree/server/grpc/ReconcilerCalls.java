package io.revtree.server.grpc;

import static io.revtree.server.message.RequestFields.optional;
import static io.revtree.server.message.RequestFields.required;

import com.google.protobuf.Empty;
import io.revtree.ConfigChange;
import io.revtree.server.message.LeafMessages;
import io.revtree.server.message.ReconcilerMessages;
import io.revtree.server.message.RequestFields;
import io.revtree.server.message.TreeMessages;
import io.revtree.service.FirstChanges;
import io.revtree.service.Marks;
import io.revtree.service.Page;
import io.revtree.service.ReconcilerReads;
import io.revtree.service.TreeService;
import io.revtree.service.request.RequestException;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.Unsent;
import io.revtree.v1.TreeProtos.GetTargetRequest;
import io.revtree.v1.TreeProtos.GetTargetResponse;
import io.revtree.v1.TreeProtos.ListArrivalsRequest;
import io.revtree.v1.TreeProtos.ListArrivalsResponse;
import io.revtree.v1.TreeProtos.ListReconcilersRequest;
import io.revtree.v1.TreeProtos.ListReconcilersResponse;
import io.revtree.v1.TreeProtos.ListTargetsRequest;
import io.revtree.v1.TreeProtos.ListTargetsResponse;
import io.revtree.v1.TreeProtos.ReconcilerInfo;
import io.revtree.v1.TreeProtos.ReconcilerRequest;
import io.revtree.v1.TreeProtos.RetryTargetsRequest;
import io.revtree.v1.TreeProtos.RetryTargetsResponse;
import java.util.List;

/** Translations of the methods about reconcilers. */
final class ReconcilerCalls {

    private ReconcilerCalls() {}

    static ListReconcilersResponse list(TreeService tree, ListReconcilersRequest request) {
        Marks wanted = request.getPath().isEmpty() && request.getChildCount() == 0
                ? null
                : new Marks(required("path", request.getPath()), request.getChildList());
        Reconcilers reconcilers = tree.reconcilers();
        ListReconcilersResponse.Builder response = ListReconcilersResponse.newBuilder();
        for (ReconcilerStatus status : reconcilers.list()) {
            response.addReconcilers(
                    ReconcilerMessages.status(status, wanted == null ? List.of() : wanted.of(reconcilers, status)));
        }
        return response.build();
    }

    static ReconcilerInfo status(TreeService tree, ReconcilerRequest request) {
        return ReconcilerMessages.status(tree.reconcilers().status(required("name", request.getName())), List.of());
    }

    static ListTargetsResponse targets(TreeService tree, ListTargetsRequest request) {
        TargetQuery query = new TargetQuery(
                request.getBelow().isEmpty() ? "/" : request.getBelow(),
                request.getPending(),
                optional(request.getAfter()),
                RequestFields.limit(request.getLimit()));
        Page<TargetStatus> page = ReconcilerReads.page(tree.reconcilers(), required("name", request.getName()), query);
        ListTargetsResponse.Builder response = ListTargetsResponse.newBuilder();
        page.items().forEach(target -> response.addTargets(ReconcilerMessages.target(target)));
        if (!page.isLast()) {
            response.setNext(request.toBuilder().setAfter(page.last().path()));
        }
        return response.build();
    }

    static GetTargetResponse target(TreeService tree, GetTargetRequest request) {
        String name = required("name", request.getName());
        String path = required("path", request.getPath());
        TargetStatus target = ReconcilerReads.target(tree.reconcilers(), name, path);
        Unsent unsent = tree.reconcilers().unsent(name, path);
        GetTargetResponse.Builder response = GetTargetResponse.newBuilder()
                .setTarget(ReconcilerMessages.target(target))
                .setChangeCount(unsent.changes().size())
                .setChangedReadCount(unsent.changedReads().size());
        for (ConfigChange change :
                FirstChanges.of(unsent.changes(), FirstChanges.STANDARD_MAX).shown()) {
            response.addChanges(LeafMessages.withLeaves(TreeMessages.change(change), tree.leaves(change)));
        }
        unsent.changedReads().stream().limit(FirstChanges.STANDARD_MAX).forEach(response::addChangedReads);
        return response.build();
    }

    static ListArrivalsResponse arrivals(TreeService tree, ListArrivalsRequest request) {
        ListArrivalsResponse.Builder response = ListArrivalsResponse.newBuilder();
        ReconcilerReads.arrivals(tree.reconcilers(), required("name", request.getName()), request.getRevList())
                .forEach(arrival -> response.addArrivals(ReconcilerMessages.arrival(arrival)));
        return response.build();
    }

    static RetryTargetsResponse retry(Exchange exchange, RetryTargetsRequest request) {
        String name = required("name", request.getName());
        if (request.getAll() != request.getPath().isEmpty()) {
            throw RequestException.malformed("set either the field path or all");
        }
        Reconcilers reconcilers = exchange.tree().reconcilers();
        return RetryTargetsResponse.newBuilder()
                .setRetried(request.getAll() ? reconcilers.retryAll(name) : reconcilers.retry(name, request.getPath()))
                .build();
    }

    static ReconcilerInfo pause(Exchange exchange, ReconcilerRequest request) {
        exchange.tree()
                .reconcilers()
                .pause(required("name", request.getName()), exchange.caller().name());
        return status(exchange.tree(), request);
    }

    static ReconcilerInfo resume(Exchange exchange, ReconcilerRequest request) {
        exchange.tree().reconcilers().resume(required("name", request.getName()));
        return status(exchange.tree(), request);
    }

    static Empty forget(Exchange exchange, ReconcilerRequest request) {
        exchange.tree().reconcilers().forget(required("name", request.getName()));
        return Empty.getDefaultInstance();
    }
}
