package io.revtree.server.transport;

import java.io.IOException;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;

/** The client of a request that has been read to its end, and waits for its response. */
public final class SilentClient {

    private SilentClient() {}

    /** Returns whether it has closed its connection. Jetty notices that by itself only for HTTP/2, and then fails the request. */
    public static boolean hasLeft(Request request) {
        EndPoint socket = request.getConnectionMetaData().getConnection().getEndPoint();
        try {
            if (request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2
                    || socket.fill(BufferUtil.allocate(1)) == 0) {
                return false;
            }
            socket.close(); // also after a byte of a pipelined request, which is lost now
        } catch (IOException e) {
            socket.close(e);
        }
        return true;
    }
}
