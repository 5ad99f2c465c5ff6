package dev.regente.page;

import dev.regente.support.Programs;
import java.nio.file.Path;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.remote.http.ClientConfig;

/**
 * Starts the installed Chromium in headless mode. It prefers Chromium's headless shell, which draws no tabs and toolbars
 * and so opens a page in half the processor time. Ubuntu has no package of it.
 */
final class ChromiumLauncher {
    /**
     * Selenium's logger. It is silenced because Selenium warns that its DevTools client, which is not used here, does
     * not match the browser.
     */
    private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

    private static final Optional<Path> SHELL = Programs.find("chromium-headless-shell");

    /** The height in pixels that the whole browser's tabs and toolbars take from a window, if they are not drawn. */
    static final int MISSING_TOOLBARS = SHELL.isPresent() ? 143 : 0;

    private ChromiumLauncher() {}

    /**
     * Starts Chromium and returns its driver.
     *
     * @param language the language that the browser requests from pages
     */
    static ChromeDriver start(String language) {
        SELENIUM.setLevel(Level.SEVERE);
        ChromeOptions options = new ChromeOptions();
        options.setBinary(SHELL.orElseGet(() -> requireProgram("chromium")).toString());
        // The tests use self-signed certificates.
        options.setAcceptInsecureCerts(true);
        options.addArguments(
                "--headless",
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
        return Programs.require(name, "apt-get install chromium chromium-driver");
    }
}
