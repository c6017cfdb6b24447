package io.revtree.service.value;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpressionSizeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "^(\\w){8}-(\\w){4}-(\\w){4}-(\\w){4}-(\\w){12}$",
                "^([a-z]|-){1,63}\\.([a-z]|-){1,63}\\.([a-z]){2,6}$",
                "(\\w{1,4}:){7}\\w{1,4}|(\\w{1,4}:){1,5}(:\\w{1,4}){1,2}|(\\w{1,4}:){1,4}(:\\w{1,4}){1,3}|:(:\\w{1,4}){1,7}",
                "E{50}E{50}\\){50}\\x{1000}{50}",
                "\\Q(a{50}){50}",
                "((a{9}){9,}){0,9}",
                "(?P<n>a{50}|b){50}",
                "(a{50})\\Q\\E{50}",
                "a{50}(?i){50}",
                "(a{50})*(?i){50}",
                "(a{50}\\(){50}",
                "(a{50}\\Q(\\E){50}",
                "(a{50}[(][](][^](][\\](][[:alpha:](]){50}",
                "[!-[:alpha:](a{50}]){50}"
            })
    void theSizeIsNearThatOfTheProgram(String expression) {
        double instructions = Pattern.compile(expression).programSize();
        assertThat(ExpressionSize.of(expression)).isBetween(instructions / 3, instructions * 3);
    }
}
