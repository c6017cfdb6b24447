package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.http.HttpHeaders;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.web.servlet.MockMvc;

/** A test of a controller without the rest of the application. */
@WebMvcTest
@InMemoryRevtree
@ContextConfiguration(classes = ApplicationTest.Application.class)
@TestPropertySource(properties = "revtree.root-type=io.revtree.examples.access.Network")
class ControllerTest {

    @Autowired
    private MockMvc application;

    private MockHttpServletResponse put(String adapter, String etag) throws Exception {
        return application
                .perform(context -> {
                    MockHttpServletRequest request = new MockHttpServletRequest(context, "PUT", "/adapters/a");
                    request.addHeader(HttpHeaders.IF_MATCH, etag);
                    request.setContentType("application/json");
                    request.setContent(adapter.getBytes(StandardCharsets.UTF_8));
                    return request;
                })
                .andReturn()
                .getResponse();
    }

    @Test
    void requestsAndAnswersAreThoseOfTheApplication() throws Exception {
        MockHttpServletResponse invalid = put("{\"ident\":\"a\"}", "\"" + "0".repeat(64) + "\"");
        assertThat(invalid.getStatus()).isEqualTo(400);
        assertThat(invalid.getContentAsString()).contains("\"kind\":\"INVALID\"", "has no field ident");

        MockHttpServletResponse late = put("{\"id\":\"a\"}", "\"" + "0".repeat(64) + "\"");
        assertThat(late.getStatus()).isEqualTo(412);
        assertThat(late.getContentType()).isEqualTo("application/problem+json");
    }
}
