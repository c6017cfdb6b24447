package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.sun.net.httpserver.HttpServer;
import io.revtree.ConfigRoot;
import io.revtree.client.Live;
import io.revtree.client.RevtreeClient;
import io.revtree.client.spring.RevtreeClientAutoConfiguration;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Network;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

/** Tests the bean of the client. A stand-in for the server sends one value and hangs up. */
class ClientBeanTest {
    private static final Adapter XGS = Adapter.newBuilder().setId("xgs").build();

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(RevtreeAutoConfiguration.class, RevtreeClientAutoConfiguration.class));

    @TempDir
    private Path folder;

    private HttpServer server;
    private String url;

    static class Settings {
        @Bean
        Live<Adapter> adapter(RevtreeClient client) {
            return client.watch("/adapters/xgs", Adapter.class);
        }
    }

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/live", exchange -> {
            FileDescriptorProto types = FileDescriptorProto.newBuilder()
                    .addMessageType(Adapter.getDescriptor().toProto())
                    .build();
            exchange.getResponseHeaders().add("Content-Type", "application/vnd.revtree.live");
            exchange.sendResponseHeaders(
                    "Bearer sesame".equals(exchange.getRequestHeaders().getFirst("Authorization")) ? 200 : 403, 0);
            try (DataOutputStream out = new DataOutputStream(exchange.getResponseBody())) {
                out.writeByte('T');
                out.writeInt(types.getSerializedSize());
                types.writeTo(out);
                out.writeByte('V');
                out.writeInt(Long.BYTES + XGS.getSerializedSize());
                out.writeLong(1);
                XGS.writeTo(out);
            }
        });
        server.start();
        url = "http://localhost:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aReaderNeedsNoStoreAndIsUpWhileItsValueIsStale() throws IOException {
        ApplicationContextRunner reader = runner.withUserConfiguration(Settings.class)
                .withPropertyValues(
                        "revtree.client.url=" + url,
                        "revtree.client.token-file=" + Files.writeString(folder.resolve("token"), "sesame"),
                        "revtree.client.cache=" + folder,
                        "revtree.client.timeout=60");
        reader.run(context -> assertThat(context).hasSingleBean(Live.class).doesNotHaveBean(ConfigRoot.class));
        server.stop(0);

        reader.run(context -> {
            assertThat(context.getBean(Live.class).get()).isEqualTo(XGS);
            assertThat(context.getBean("revtreeClientHealthIndicator", HealthIndicator.class)
                            .health())
                    .asString()
                    .startsWith("UP")
                    .contains("path=/adapters/xgs", "since=", "no server answers");
        });
    }

    @Test
    void aMistypedUrlIsNamedAndAnEmptyOneSwitchesTheClientOff() {
        ApplicationContextRunner withToken = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(RevtreeClientAutoConfiguration.class))
                .withPropertyValues("revtree.client.token-file=token");

        withToken
                .withPropertyValues("revtree.client.urls=" + url)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("revtree.client.url is not"));
        withToken
                .withPropertyValues("revtree.client.url=")
                .run(context -> assertThat(context).doesNotHaveBean(RevtreeClient.class));
    }

    @Test
    void aClientAndATreeAreIndependent() {
        ApplicationContextRunner withTree =
                runner.withPropertyValues("revtree.url=memory:", "revtree.root-type=" + Network.class.getName());

        withTree.run(
                context -> assertThat(context).hasSingleBean(ConfigRoot.class).doesNotHaveBean(RevtreeClient.class));
        withTree.withPropertyValues("revtree.client.url[0]=" + url)
                .run(context ->
                        assertThat(context).hasSingleBean(ConfigRoot.class).hasSingleBean(RevtreeClient.class));
    }
}
