package dev.regente.sim.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that text from a trace cannot inject markup or scripts into the page. */
@Tag("slow")
class ViewerPageTest {
    private static final String EVIL = "</script><script>alert(1)</script> @TRACE@ & \"'";

    private static String page(String title, String trace) throws IOException {
        StringWriter out = new StringWriter();
        try (ViewerPage page = new ViewerPage()) {
            page.traceWriter().write(trace);
            page.write(title, out);
        }
        return out.toString();
    }

    @Test
    void textOfATraceIsEscapedInThePage() throws IOException {
        String plain = page("name", "{}\n");
        String evil = page(EVIL, "{\"name\":\"" + EVIL + "\"}\n");
        assertThat(evil).doesNotContain("alert(1)</script>").doesNotContain("<script>alert");
        assertThat(evil).contains("&lt;/script&gt;&lt;script&gt;alert(1)&lt;/script&gt; @TRACE@ &amp; &quot;&#39;");
        assertThat(count(evil, "<script")).isEqualTo(count(plain, "<script")).isEqualTo(3);
        assertThat(count(evil, "</script")).isEqualTo(count(plain, "</script")).isEqualTo(3);
    }

    /** Each saved name that the viewer translates is saved by the library, from a variable with the name that is shown. */
    @Test
    void savedStateIsShownUnderTheNamesOfTheProgram() throws IOException {
        StringBuilder library = new StringBuilder();
        try (Stream<Path> files = Files.walk(
                Path.of(System.getProperty("regente.home", "../..")).resolve("election-lib/src/main/java"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".java")).toList()) {
                library.append(Files.readString(file));
            }
        }
        Matcher names = Pattern.compile("\"(?:\\w+\\.)?(\\w+)\": \"(\\w+)\"")
                .matcher(ViewerPage.readResource("state-names.js"));
        int count = 0;
        for (; names.find(); count++) {
            assertThat(library)
                    .containsPattern("\\(\\s*\"" + names.group(1) + "\",[^;\"]*\\b" + names.group(2) + "\\b");
        }
        assertThat(count).isGreaterThan(30);
    }

    private static int count(String text, String what) {
        return text.split(java.util.regex.Pattern.quote(what), -1).length - 1;
    }

    @Test
    void pageContainsTheTraceUnchanged() throws IOException {
        String trace = "{\"format\":\"regente-trace\"}\n{\"name\":\"ação </script>\"}\n";
        String html = page("a", trace);
        int from = html.indexOf("id=\"trace\">") + "id=\"trace\">".length();
        byte[] packed = Base64.getMimeDecoder().decode(html.substring(from, html.indexOf("</script>", from)));
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo(trace);
        }
    }

    @Test
    void pageLoadsNothingFromTheNetwork() throws IOException {
        String html = page("a", "{}\n");
        assertThat(html).doesNotContain("http://").doesNotContain("https://").doesNotContain("src=");
        assertThat(html).contains("default-src 'none'");
    }
}
