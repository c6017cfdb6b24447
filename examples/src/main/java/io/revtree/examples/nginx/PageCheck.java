package io.revtree.examples.nginx;

import io.revtree.reconciler.WaveCheck;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * The health check of the servers: it reads the page of each as a browser would.
 *
 * @param folder the folder with the prefix folders of nginx
 */
record PageCheck(Path folder) implements WaveCheck {

    @Override
    public void check(List<String> servers) throws IOException {
        for (String server : servers) {
            URLConnection page = new Nginx(folder, server).request("/");
            try (InputStream body = page.getInputStream();
                    InputStream text = "gzip".equals(page.getContentEncoding()) ? new GZIPInputStream(body) : body) {
                text.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                throw new IOException("a browser cannot read the page of " + server, e);
            }
        }
    }
}
