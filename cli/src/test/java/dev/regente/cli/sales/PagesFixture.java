package dev.regente.cli.sales;

import dev.regente.page.Browser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The base class of the browser tests. Each test starts with a new browser profile that prefers Portuguese. */
@Tag("browser")
abstract class PagesFixture {
    static RealCluster cluster;

    Browser browser;
    ManagerPage page;

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void visit() {
        browser = Browser.startFreshSession("pt-BR");
        browser.reduceMotion(true); // without a graphics card, the moving picture keeps a core busy
        browser.ignoreErrors(
                // these tests kill nodes: a failed connection is no error of the page
                "net::ERR_",
                "Failed to load resource",
                // a node that has just started does not know the pages of the others yet; they retry
                "blocked by CORS policy");
        page = new ManagerPage(browser);
    }

    /** Takes a screenshot in each language if {@code -Dregente.pictures=DIRECTORY} is set. */
    void takePictures(String name) {
        if (System.getProperty("regente.pictures") != null) {
            for (int i = 0; i < 2; i++) {
                browser.saveScreenshot(name + "-" + browser.executeScript("return document.documentElement.lang"));
                browser.click("#language");
            }
        }
    }
}
