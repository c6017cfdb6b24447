package io.revtree.server.resource;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FaultKind;
import io.revtree.FieldPath;
import io.revtree.PageRequest;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Preconditions;
import io.revtree.server.http.Reply;
import io.revtree.server.http.TreeUrl;
import io.revtree.server.http.ValueForm;
import io.revtree.server.http.YamlReply;
import io.revtree.service.NodeReader;
import io.revtree.service.Page;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.Unrevealed;
import io.revtree.service.json.BinaryValues;
import io.revtree.service.json.RawJsonWriter;
import io.revtree.service.json.TreeJson;
import io.revtree.service.json.UnrevealedJson;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One read of a node, a value in it or a page of a container: {@code GET /v1/tree/PATH}. Used by one thread. */
final class TreeRead {

    private final HttpCall call;
    private final String path;
    private final boolean reveals;
    private final boolean isBinary;
    private final boolean isNative;
    private final boolean isEffective;
    private final TreeState state;
    private final Unrevealed unrevealed = new Unrevealed();

    private TreeRead(HttpCall call) {
        this.call = call;
        this.isBinary = ValueForm.of(call.request()).isBinary();
        this.path = TreeResource.path(call);
        this.reveals = call.parameters().flag("reveal");
        this.isNative = call.parameters().flag("native");
        this.isEffective = call.parameters().flag("effective");
        if (reveals) {
            call.admission().requireMayReveal();
        }
        this.state = call.effectiveIfAsked(call.state());
    }

    static Reply reply(HttpCall call) {
        TreeRead read = new TreeRead(call);
        FieldPath field = TreeResource.field(call);
        Reply reply = field == null ? read.place() : read.value(field);
        return (read.reveals ? read.withSecrets(reply) : reply).showing(read.state.commit());
    }

    private JsonCodec codec(int depth) {
        return isNative ? call.tree().nativeCodec(depth) : call.tree().codec();
    }

    private NodeReader reader() {
        return reveals ? state.revealing(unrevealed) : state;
    }

    /** Keeps an answer with plain secrets out of all caches, and names the values that it has sealed. */
    private Reply withSecrets(Reply reply) {
        Reply uncached = reply.with("Cache-Control", "no-store");
        return unrevealed.count() == 0 ? uncached : uncached.with(UnrevealedJson.HEADER, UnrevealedJson.of(unrevealed));
    }

    /** Answers with a node, or with one page of a container. The parameter {@code container} demands one of them. */
    private Reply place() {
        Parameters parameters = call.parameters();
        int depth = parameters.depth();
        TypedPath place = state.place(path);
        boolean isContainer = parameters.text("container") == null ? place.isContainer() : parameters.flag("container");
        PageRequest page = isContainer ? parameters.page() : null;
        boolean isTagged = parameters.text("etag") == null || parameters.flag("etag");
        boolean isYaml = isYaml();
        parameters.refuseOthers();
        if (isYaml && isContainer) {
            throw HttpFault.badRequest(
                    "a container has no YAML; read one of its children, or its owner with depth=all");
        }
        Supplier<Reply> content = () -> page == null
                ? node(reader().get(path, depth), codec(depth), isYaml)
                : list(place.path(), depth, page, isTagged);
        if (isContainer != place.isContainer()) {
            return content.get(); // which the service refuses, also for an absent node
        }
        // For a reader of a part of the tree, the tag of several effective nodes would need them all in memory.
        boolean isTooCostly = isEffective && (isContainer || depth != 0) && TreeState.isPartial(state.commit());
        return (isTagged && !isTooCostly ? tagged(depth, content) : content.get()).with("Vary", BinaryValues.HEADER);
    }

    /** Answers with one value of a node, and with the tag of the node's own fields. */
    private Reply value(FieldPath field) {
        boolean isYaml = isYaml();
        call.parameters().refuseOthers();
        NestedValue value = reader().get(path, field);
        JsonCodec codec = codec(-1).asFile(false);
        return tagged(
                0,
                () -> isYaml
                        ? YamlReply.of(out -> value.write(codec, out))
                        : Reply.text(Reply.JSON, JsonCodec.pretty(value.element(codec)) + "\n"));
    }

    /** Answers with the entity tag, and with the content unless the client has it. Plain secrets have no tag. */
    private Reply tagged(int depth, Supplier<Reply> content) {
        if (reveals) {
            return content.get();
        }
        String tag;
        try {
            tag = state.tag(path, depth).toString();
        } catch (LimitExceededException e) {
            throw new HttpFault(
                    413,
                    FaultKind.TOO_LARGE,
                    path + " has too many children for an ETag of this depth; add etag=false, or read with depth=all",
                    e);
        }
        call.endWork(); // the content needs none of that memory, however slowly it is read
        return (Preconditions.isKnown(call, tag) ? Reply.empty(304) : content.get()).tagged(tag);
    }

    private boolean isYaml() {
        return switch (Objects.requireNonNullElse(call.parameters().text("format"), "json")) {
            case "json" -> false;
            case "yaml" -> true;
            default -> throw HttpFault.badRequest("the format is json or yaml");
        };
    }

    private Reply node(Message node, JsonCodec codec, boolean isYaml) {
        return isYaml
                ? YamlReply.of(out -> codec.write(node, false, out))
                : Reply.json(out -> write(out, call.json(), codec, node, true));
    }

    /** Writes a node of any size. */
    private void write(RawJsonWriter out, TreeJson json, JsonCodec codec, Message node, boolean isPretty)
            throws IOException {
        if (isBinary) {
            json.value(out, node);
        } else {
            codec.print(node, isPretty, out.rawValue());
        }
    }

    private Reply list(ConfigPath container, int depth, PageRequest page, boolean isTagged) {
        Page<String> keys = state.keys(container.toString(), page);
        TreeJson json = call.json();
        NodeReader reader = reader();
        // The first page answers for the whole list.
        reader.requireLayers(
                () -> (page.after() == null ? allKeys(container, page, keys) : keys.items().stream())
                        .map(key -> container.with(key).toString()),
                depth);
        JsonCodec codec = codec(depth).asFile(false);
        return Reply.object(out -> {
            out.name("items").beginArray();
            for (String key : keys.items()) {
                out.beginObject();
                out.name("key").value(key);
                out.name("value");
                write(out, json, codec, reader.item(container.with(key).toString(), depth), false);
                out.endObject();
            }
            out.endArray();
            if (unrevealed.count() > 0) {
                out.name(UnrevealedJson.MEMBER).jsonValue(UnrevealedJson.of(unrevealed));
            }
            if (!keys.isLast()) {
                String url = call.link(TreeUrl.of(container));
                out.name("next")
                        .value(url
                                + (url.contains("?") ? "&" : "?")
                                + TreeUrl.nextPage(state.commit(), keys.last(), page)
                                + (depth == 0 ? "" : "&depth=" + (depth < 0 ? "all" : depth))
                                + (isNative ? "&native=true" : "")
                                + (isEffective ? "&effective=true" : "")
                                + (isTagged ? "" : "&etag=false")
                                + (reveals ? "&reveal=true" : ""));
            }
        });
    }

    private Stream<String> allKeys(ConfigPath container, PageRequest request, Page<String> first) {
        return Stream.iterate(
                        first,
                        Objects::nonNull,
                        page -> page == null || page.isLast()
                                ? null
                                : state.keys(
                                        container.toString(),
                                        new PageRequest(page.last(), request.limit(), request.beginning())))
                .flatMap(page -> Objects.requireNonNull(page).items().stream());
    }
}
