package io.revtree.server.resource;

import io.revtree.internal.proto.json.JsonPart;
import io.revtree.CommitId;
import io.revtree.UnexpectedChangeException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.server.Role;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Problem;
import io.revtree.server.http.Reply;
import io.revtree.server.http.Route;
import io.revtree.server.http.TreeUrl;
import io.revtree.server.http.ValueForm;
import io.revtree.service.bind.Member;
import io.revtree.service.bind.NextPage;
import io.revtree.service.bind.RecordType;
import io.revtree.service.json.TreeJson;
import io.revtree.service.operation.Operation;
import io.revtree.service.operation.OperationType;
import io.revtree.service.operation.Served;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** The route of one row of the table of operations. Thread-safe. */
record OperationResource(OperationType type) {

    Route route() {
        Served served = type.served();
        return new Route(
                served.method(), served.path(), Role.valueOf(served.role().name()), call -> reply(call, request(call)));
    }

    private Operation<?> request(HttpCall call) {
        Served served = type.served();
        String inBody = type.bodyParameter();
if (!served.method().equals("GET") && inBody.isEmpty() && !served.ignoresBody()) {
            JsonBody.refuse(call);
        }
        String inPath = type.pathParameter();
        for (Member member : RecordType.of(type.request()).members()) {
            if (!member.name().equals(inPath) && !member.name().equals(inBody)) {
                call.parameters().all(member.name()); // makes it known
            }
        }
        call.parameters().refuseOthers();
        return (Operation<?>) RecordType.create(
                type.request(),
                member -> member.name().equals(inBody) ? bodyText(call, inBody) : (member.name().equals(inPath) ? segment(call) : call.parameters()).value(member));
    }

    private static String bodyText(HttpCall call, String name) {
JsonPart body = JsonBody.read(call, Reply.JSON, Map.of());
body.refuseOthers(name);
return body.required(name).text(); }

/** Returns the parameter in the path, where a plus and an ampersand stand for themselves. */
    private Parameters segment(HttpCall call) {
        String value = call.path().substring(type.served().path().indexOf('{')).split("/", 2)[0];
        return Parameters.parse(
                type.pathParameter() + "=" + value.replace("+", "%2B").replace("&", "%26"));
    }

    private <A extends Record> Reply reply(HttpCall call, Operation<A> request) {
        A answer;
        try {
            answer = request.run(call.admission());
        } catch (UnexpectedChangeException e) {
            return Problem.of(e, call.json(), request.changes());
        }
        if (answer instanceof Operation.NoContent) {
            return Reply.empty(204);
        }
        Reply reply = Reply.object(out -> {
            json(call, request).members(out, answer);
            if (answer instanceof NextPage.Paged page && page.next() != null) {
                out.name("next").value(call.link(call.path()) + query(request, page.next()));
            }
        });
        CommitId shown = request.shown(answer);
        if (shown != null) {
            reply = reply.with(Reply.COMMIT, shown.toString());
        }
        String created = request.created(answer);
        return created == null ? reply : reply.with(201).with("Location", call.link(created));
    }

    private static TreeJson json(HttpCall call, Operation<?> request) {
        if (!request.isNative() || ValueForm.of(call.request()).isBinary()) {
            return call.json();
        }
        JsonCodec codec = call.tree().nativeCodec(0).asFile(false);
        return new TreeJson((out, node) -> out.jsonValue(codec.line(node)));
    }

    private String query(Operation<?> request, NextPage next) {
        Map<String, List<String>> parameters = RecordType.parameters(request);
        parameters.putAll(RecordType.parameters(next));
        parameters.remove(type.pathParameter());
        StringJoiner query = new StringJoiner("&", "?", "");
        parameters.forEach((name, values) -> values.forEach(value -> query.add(name + "=" + TreeUrl.parameter(value))));
        return query.toString();
    }
}
