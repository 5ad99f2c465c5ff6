package dev.regente.sim.view;

import dev.regente.sim.files.BundledScenarios;
import dev.regente.sim.files.Resources;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes the playground, the browser version of the simulator, as a folder that any static web server can serve.
 *
 * <pre>
 * index.html            the playground, with an English link preview
 * pt/index.html         a Portuguese link preview, which redirects to the playground
 * scenarios/NAME.yaml   the scenarios; "?scenario=NAME" opens one, even if it was added later
 * </pre>
 */
public final class PlaygroundSite {
    private static final String PAGE = "index.html";
    private static final String PREVIEW = "preview.png";
    private static final Preview ENGLISH = new Preview(
            "playground.png",
            "Regente: stop the leader, and see who wins",
            "A cluster in your browser: kill nodes, cut links, go back in time, and see how a leader is elected.");
    private static final Preview PORTUGUESE = new Preview(
            "playground.pt-BR.png",
            "Regente: derrube o líder e veja quem vence",
            "Um cluster no seu navegador: derrube nós, corte enlaces, volte no tempo e veja como um líder é eleito.");

    /** The link preview (Open Graph data) that chat apps and social networks show for the page. */
    private record Preview(String image, String title, String text) {
        /**
         * Returns the preview as HTML meta elements. The image's URL is made absolute with {@code address}, because
         * many services require that.
         */
        String toMetaTags(String address) {
            return """
                    <meta name="description" content="%2$s">
                    <meta property="og:type" content="website">
                    <meta property="og:title" content="%1$s">
                    <meta property="og:description" content="%2$s">
                    <meta property="og:image" content="%3$s">
                    <meta name="twitter:card" content="summary_large_image">
                    """.formatted(title, text, ViewerPage.escapeHtml(address + PREVIEW));
        }

        void copyImage(Path folder) throws IOException {
            Files.write(folder.resolve(PREVIEW), Resources.readBytes(PlaygroundSite.class, image));
        }
    }

    private PlaygroundSite() {}

    /**
     * Writes the playground's files into {@code folder}. If the folder already contains a playground, it is
     * overwritten.
     *
     * @param address the URL at which the folder will be published, for link previews and shared links; null if that is
     *     not known
     * @throws IllegalArgumentException if the folder has an {@code index.html} that is not a playground, or the address
     *     is not an HTTP URL; the message says what to do
     */
    public static void write(Path folder, URI address) throws IOException {
        Path page = folder.resolve(PAGE);
        if (Files.exists(page) && !Files.readString(page).contains(PlaygroundPage.ENGINE_ELEMENT)) {
            throw new IllegalArgumentException(
                    "--site " + folder + " has another " + PAGE + ", which will not be overwritten; name a new folder");
        }
        if (address != null && (address.getHost() == null || !address.toString().matches("https?://[^?#]+"))) {
            throw new IllegalArgumentException(
                    "--address must look like https://me.github.io/elections/, not " + address);
        }
        String base = address == null ? "" : address.toString().replaceFirst("/*$", "/");
        String canonical =
                address == null ? "" : "<link rel=\"canonical\" href=\"" + ViewerPage.escapeHtml(base) + "\">\n";
        String html = PlaygroundPage.renderOffline(ENGLISH.toMetaTags(base) + canonical);

        Path portuguese = Files.createDirectories(folder.resolve("pt"));
        Path scenarios = Files.createDirectories(folder.resolve("scenarios"));
        Files.writeString(page, html);
        Files.writeString(portuguese.resolve(PAGE), """
                <!DOCTYPE html>
                <html lang="pt-BR">
                <head>
                <meta charset="utf-8">
                <title>%1$s</title>
                %2$s<meta http-equiv="refresh" content="0; url=../?lang=pt">
                </head>
                <body><a href="../?lang=pt">%1$s</a></body>
                </html>
                """.formatted(
                        PORTUGUESE.title, PORTUGUESE.toMetaTags(address == null ? "" : base + "pt/")));
        ENGLISH.copyImage(folder);
        PORTUGUESE.copyImage(portuguese);
        for (String name : BundledScenarios.names()) {
            Files.writeString(
                    scenarios.resolve(name + ".yaml"),
                    BundledScenarios.find(name).orElseThrow());
        }
    }
}
