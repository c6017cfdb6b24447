package io.revtree.server.grpc;

import io.grpc.Context;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.servlet.jakarta.ServletAdapter;
import io.grpc.servlet.jakarta.ServletServerBuilder;
import io.revtree.server.grpc.TreeMethods.BytesMarshaller;
import io.revtree.server.transport.Refusal;
import io.revtree.server.transport.Refusal.Reason;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.ee11.servlet.ServletHolder;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** The server of grpc-java, as a servlet on Jetty. Thread-safe. */
final class GrpcServlet extends HttpServlet {

    /** Each open watch holds its buffer, which would have 32 KiB. */
    private static final int WATCH_BUFFER_BYTES = 4 << 10;

    /** The library's log of streams, which warns with a stack trace of each client that leaves or sends a broken frame. */
    private static final Logger STREAMS = Logger.getLogger("io.grpc.servlet.jakarta.ServletServerStream");

    static {
        if (STREAMS.getLevel() == null) {
            STREAMS.setLevel(Level.SEVERE);
        }
    }

    private final ServletContextHandler context = new ServletContextHandler();
    private final Set<String> methods = new HashSet<>();
    private final ServletAdapter adapter;

    GrpcServlet(List<ServerServiceDefinition> services, Executor threads) {
        ServletServerBuilder server = new ServletServerBuilder()
                .methodNameResolver(request -> Exchange.current().method())
                .maxInboundMessageSize(Integer.MAX_VALUE) // each method has its own limit
                .executor(threads)
                .addStreamTracerFactory(new Tracers())
                .intercept(new ExchangeInterceptor())
                .fallbackHandlerRegistry(new Others());
        for (ServerServiceDefinition service : services) {
            server.addService(ServerInterceptors.useInputStreamMessages(service));
            service.getMethods()
                    .forEach(method -> methods.add(method.getMethodDescriptor().getFullMethodName()));
        }
        adapter = server.buildServletAdapter();
        ServletHolder holder = new ServletHolder(this);
        holder.setAsyncSupported(true);
        holder.setInitOrder(0);
        context.addServlet(holder, "/*");
    }

    /** Returns the handler that has to run with the server. */
    Handler handler() {
        return context;
    }

    /** Passes a call to grpc-java, which ends it. */
    void pass(Exchange exchange, Request admitted) {
        try {
            admitted.setAttribute(Exchange.class.getName(), exchange);
            if (!context.handle(admitted, exchange.response(), Callback.from(exchange.ended()))) {
                throw new IllegalStateException("the server has stopped");
            }
        } catch (Exception e) {
            exchange.ended().completeExceptionally(e);
        }
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Exchange exchange = (Exchange) request.getAttribute(Exchange.class.getName());
        if (exchange.method().endsWith("/Watch")) {
            response.setBufferSize(WATCH_BUFFER_BYTES);
        }
        Context call = Context.ROOT.withValue(Exchange.KEY, exchange);
        Context outer = call.attach();
        try {
            adapter.doPost(request, response);
        } finally {
            call.detach(outer);
        }
    }

    @Override
    public void destroy() {
        adapter.destroy();
    }

    /** Tracers that put the exchange into the context of its call, and note its outcome. */
    private final class Tracers extends ServerStreamTracer.Factory {

        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            Exchange exchange = Exchange.current();
            String name = methods.contains(method) || TreeMethods.declared(method) != null ? method : GrpcOutcome.OTHER;
            GrpcOutcome.note(exchange.request(), name, Status.Code.CANCELLED); // until the server ends it
            return new ServerStreamTracer() {
                @Override
                public Context filterContext(Context context) {
                    return context.withValue(Exchange.KEY, exchange);
                }

                @Override
                public void streamClosed(Status status) {
                    // A connection that breaks has the status UNKNOWN, which no method of this server returns.
                    if (status.getCode() != Status.Code.UNKNOWN
                            && !exchange.ended().isDone()) {
                        GrpcOutcome.note(exchange.request(), name, status.getCode());
                    }
                }
            };
        }
    }

    /** The methods that only end with a fault here, and the service that only reflection sees. */
    private static final class Others extends HandlerRegistry {

        @Override
        public List<ServerServiceDefinition> getServices() {
            return Reflection.importing();
        }

        @Override
        public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
            MethodDescriptor<byte[], byte[]> method = MethodDescriptor.newBuilder(
                            BytesMarshaller.INSTANCE, BytesMarshaller.INSTANCE)
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName(name)
                    .build();
            return ServerMethodDefinition.create(method, (call, headers) -> {
                throw new Refusal(
                        Reason.UNSUPPORTED, "there is no method " + name + "; revtree/v1/tree.proto lists all");
            });
        }
    }
}
