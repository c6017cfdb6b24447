package consumers;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.shop.Shop;
import io.revtree.client.RevtreeClient;
import io.revtree.client.RevtreeClientException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

class ReaderTest {
    @EnableAutoConfiguration
    static class Service {}

    @Test
    void theBeanWorksWithoutTheCore() throws Exception {
        assertThrows(ClassNotFoundException.class, () -> Class.forName("io.revtree.ConfigRoot"));
        try (Socket reserved = new Socket()) {
            reserved.bind(new InetSocketAddress("127.0.0.1", 0));
            String url = "http://127.0.0.1:" + reserved.getLocalPort();
            try (var context = SpringApplication.run(Service.class, "--revtree.client.url=" + url)) {
                RevtreeClient client = context.getBean(RevtreeClient.class);
                var fault = assertThrows(RevtreeClientException.class, () -> client.watch("/shop", Shop.class));
                assertTrue(fault.getMessage().contains("no server answers"), fault.getMessage());
            }
        }
    }
}
