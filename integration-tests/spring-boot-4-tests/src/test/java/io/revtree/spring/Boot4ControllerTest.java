package io.revtree.spring;

import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;

/** The test of a controller with the annotation of Spring Boot 4. */
@WebMvcTest
class Boot4ControllerTest extends ControllerTestBase {}
