package dev.regente.page;

import dev.regente.support.Programs;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.remote.http.ClientConfig;

/**
 * Starts the headless shell of the installed Chromium. It has the engine of the whole browser, but draws no tabs and
 * toolbars, which would take more processor time than the pages do.
 */
final class ChromiumLauncher {
    /**
     * Selenium's logger. It is silenced because Selenium warns that its DevTools client, which is not used here, does
     * not match the browser.
     */
    private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

    private ChromiumLauncher() {}

    /**
     * Starts Chromium and returns its driver.
     *
     * @param language the language that the browser requests from pages
     */
    static ChromeDriver start(String language) {
        SELENIUM.setLevel(Level.SEVERE);
        ChromeOptions options = new ChromeOptions();
        options.setBinary(requireProgram("chromium-headless-shell").toString());
        // The tests use self-signed certificates.
        options.setAcceptInsecureCerts(true);
        options.addArguments(
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--lang=" + language,
                "--accept-lang=" + language);
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.WARNING);
        options.setCapability("goog:loggingPrefs", logs);
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(requireProgram("chromedriver").toFile())
                .usingAnyFreePort()
                .build();
        // With its default read timeout, the WebDriver client would give up on a script before the browser does.
        return new ChromeDriver(
                service, options, ClientConfig.defaultConfig().readTimeout(Browser.LIMIT.plusMinutes(1)));
    }

    private static Path requireProgram(String name) {
        return Programs.require(name, "apt-get install chromium-headless-shell chromium-driver");
    }
}
