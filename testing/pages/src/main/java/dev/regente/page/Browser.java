package dev.regente.page;

import dev.regente.support.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.ElementClickInterceptedException;
import org.openqa.selenium.JavascriptException;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogType;

/**
 * Drives the installed Chromium in headless mode. All tests in a JVM share one browser, because starting it takes longer
 * than most tests. Each test begins with {@link #startFreshSession} or {@link #resumeSession}. Tests that use it have the tag {@code browser}.
 */
public final class Browser {
    static final Duration LIMIT = Duration.ofMinutes(5);

    /**
     * A script that watches the next click on an element, and suppresses the click if it lands on another element. The
     * script defines the function {@code endClick}, which stops watching and returns whether a click has hit the
     * element. A click on an {@code option} always counts as a hit.
     */
    private static final String WATCH_CLICK = """
            const element = arguments[0], watch = new AbortController();
            let hit = element.matches('option');
            for (const type of ['mousedown', 'click']) addEventListener(type, event => {
              if (hit || !event.isTrusted) return;
              if (element.contains(event.target)) hit = type === 'click';
              else { event.preventDefault(); event.stopImmediatePropagation(); }
            }, {capture: true, signal: watch.signal});
            window.endClick = () => { watch.abort(); return hit; };""";

    /**
     * The shared browsers, by language. Each language needs its own browser, because it is fixed when a browser starts.
     */
    private static final Map<String, Browser> SHARED = new HashMap<>();

    private final ChromeDriver driver;
    private final Set<String> visited = new HashSet<>();
    private List<String> ignoredErrors = List.of();
    private boolean changesPages;

    private Browser(String language) {
        driver = ChromiumLauncher.start(language);
        Runtime.getRuntime().addShutdownHook(new Thread(this::quit, "browser-end"));
        driver.manage().timeouts().scriptTimeout(LIMIT);
    }

    /** The driver alone would kill only the script with which Debian starts the browser, and leave the browser running. */
    private void quit() {
        try {
            driver.executeCdpCommand("Browser.close", Map.of());
        } catch (WebDriverException e) {
            // The browser has closed the connection without an answer.
        }
        driver.quit();
    }

    /**
     * Returns the browser in the state of a new visitor: one empty tab, empty storage, and a desktop window.
     *
     * @param language the language that the browser requests from pages, such as {@code pt-BR}
     */
    public static synchronized Browser startFreshSession(String language) {
        Browser browser = SHARED.computeIfAbsent(language, Browser::new);
        browser.reset();
        return browser;
    }

    /**
     * Like {@link #startFreshSession}, but keeps the page of the last test if it is in the only tab and the JavaScript
     * expression {@code isReusable} is true on it. This is for pages that take long to load.
     */
    public static synchronized Browser resumeSession(String language, String isReusable) {
        Browser browser = SHARED.computeIfAbsent(language, Browser::new);
        if (browser.changesPages
                || browser.driver.getWindowHandles().size() > 1
                || !Boolean.TRUE.equals(browser.evaluate(isReusable))) {
            browser.replaceTabs();
        }
        browser.resetSettings();
        return browser;
    }

    /** Closes all pages, because an animation on a page would take processor time from tests that need no browser. */
    static synchronized void closePages() {
        SHARED.values().forEach(Browser::reset);
    }

    private void reset() {
        replaceTabs();
        resetSettings();
    }

    private void replaceTabs() {
        Set<String> old = driver.getWindowHandles();
        driver.switchTo().newWindow(WindowType.TAB);
        String fresh = driver.getWindowHandle();
        for (String tab : old) {
            driver.switchTo().window(tab);
            driver.close();
        }
        driver.switchTo().window(fresh);
        changesPages = false;
    }

    private void resetSettings() {
        // clear the storage only after closing the tabs, because a running page could write to it again
        for (String origin : visited) {
            driver.executeCdpCommand("Storage.clearDataForOrigin", Map.of("origin", origin, "storageTypes", "all"));
        }
        visited.clear();
        emulateDesktop();
        emulatePrintMedia(false);
        ignoredErrors = List.of();
        drainConsoleErrors();
    }

    /** Switches to a desktop window of the default size, without touch input. */
    public void emulateDesktop() {
        driver.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        driver.executeCdpCommand("Emulation.setTouchEmulationEnabled", Map.of("enabled", false));
        resizeWindow(1280, 1000);
    }

    /** Resizes the browser's window, including its toolbars. */
    public void resizeWindow(int width, int height) {
        driver.manage().window().setSize(new Dimension(width, height - ChromiumLauncher.MISSING_TOOLBARS));
        awaitLayout("innerWidth === " + width);
    }

    /** Emulates a phone with a touch screen. The browser's real window cannot be made that narrow. */
    public void emulatePhone() {
        emulatePhone(390, 844);
    }

    /** Emulates a phone with a touch screen of the given size. */
    public void emulatePhone(int width, int height) {
        emulateScreen(width, height, true);
    }

    /** Emulates the part of a phone's screen that stays visible while the keyboard is open. */
    public void emulatePhoneWithKeyboard() {
        emulateScreen(390, 380, true);
    }

    /**
     * Emulates a desktop viewport of exactly the given size. In contrast, the size passed to {@link #resizeWindow} includes
     * the browser's toolbars.
     */
    public void emulateViewport(int width, int height) {
        emulateScreen(width, height, false);
    }

    private void emulateScreen(int width, int height, boolean phone) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", phone ? 2 : 1, "mobile", phone));
        driver.executeCdpCommand("Emulation.setTouchEmulationEnabled", Map.of("enabled", phone));
        // A mobile browser widens its window if the page is too wide, so on a phone check the document's width instead.
        awaitLayout((phone ? "document.documentElement.clientWidth" : "innerWidth") + " === " + width);
    }

    /**
     * Waits until the JavaScript expression {@code resized} is true and the page has been redrawn, because the browser
     * resizes a page asynchronously. Does nothing if the tab is empty.
     */
    private void awaitLayout(String resized) {
        if (!Boolean.TRUE.equals(evaluate("location.href === 'about:blank'"))) {
            await(resized);
            awaitFrame();
        }
    }

    /** Waits until the page has drawn a whole frame, in which it reacts to new sizes of its elements. */
    public void awaitFrame() {
        evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
    }

    /** Makes every page that the current tab opens from now on run the given JavaScript before its own scripts. */
    public void runBeforeEachPage(String script) {
        changesPages = true;
        driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
    }

    /**
     * Returns whether the first element that matches a CSS selector is displayed and lies entirely inside the window.
     */
    public boolean isInsideWindow(String css) {
        return (Boolean) executeScript(
                "const box = arguments[0].getBoundingClientRect(); return box.height > 0 && box.top >= 0 && box.left >= 0"
                        + " && box.bottom <= innerHeight + 1 && box.right <= innerWidth + 1",
                find(css));
    }

    /** Turns the page's print styles on or off. */
    public void emulatePrintMedia(boolean printed) {
        driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", printed ? "print" : ""));
    }

    /** Turns the media feature {@code prefers-reduced-motion} on or off for the current tab. */
    public void reduceMotion(boolean reduced) {
        Map<String, String> feature = Map.of("name", "prefers-reduced-motion", "value", reduced ? "reduce" : "");
        driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(feature)));
    }

    /** Swipes up with a finger, starting at the given position. */
    public void swipeUp(int x, int y) {
        for (int i = 0; i <= 15; i++) {
            dispatchTouchEvent(i == 0 ? "touchStart" : "touchMove", List.of(Map.of("x", x, "y", y - 20 * i)));
        }
        dispatchTouchEvent("touchEnd", List.of());
    }

    private void dispatchTouchEvent(String type, List<Map<String, Integer>> points) {
        driver.executeCdpCommand("Input.dispatchTouchEvent", Map.of("type", type, "touchPoints", points));
    }

    /** Opens a page in the current tab. */
    public void open(String url) {
        URI address = URI.create(url);
        if (address.getAuthority() != null) {
            visited.add(address.getScheme() + "://" + address.getAuthority());
        } else if ("file".equals(address.getScheme())) {
            visited.add("file://"); // all files share one storage
        }
        driver.get(url);
    }

    /**
     * Presses the browser's back button. Use this instead of a script, because the driver may repeat a script that
     * navigates away from the page.
     */
    public void navigateBack() {
        driver.navigate().back();
    }

    /** Opens the current page in a new tab with the same session, and switches to it. */
    public void duplicateTab() {
        executeScript("window.open(location.href)");
        switchTab();
    }

    /** Runs a job in a new, empty tab, closes that tab, and returns the job's result. */
    public <T> T inNewTab(Supplier<T> job) {
        String present = driver.getWindowHandle();
        driver.switchTo().newWindow(WindowType.TAB);
        try {
            return job.get();
        } finally {
            driver.close();
            driver.switchTo().window(present);
        }
    }

    /** Presses the browser's reload button. */
    public void reload() {
        driver.navigate().refresh();
    }

    /** Switches to the next of the open tabs. */
    public void switchTab() {
        List<String> tabs = List.copyOf(driver.getWindowHandles());
        driver.switchTo().window(tabs.get((tabs.indexOf(driver.getWindowHandle()) + 1) % tabs.size()));
    }

    /** Returns the first match of a selector. Throws if there is none. */
    public WebElement find(String css) {
        return driver.findElement(By.cssSelector(css));
    }

    /** Returns all matches of a selector. */
    public List<WebElement> findAll(String css) {
        return driver.findElements(By.cssSelector(css));
    }

    /** Returns the number of matching elements. This is much faster than fetching them with {@link #findAll}. */
    public long countElements(String css) {
        return (Long) executeScript("return document.querySelectorAll(arguments[0]).length", css);
    }

    /** Returns the text of the first matching element, or an empty string if there is none. */
    public String readText(String css) {
        return retryIfStale(
                () -> findAll(css).stream().map(WebElement::getText).findFirst().orElse(""));
    }

    /** Repeats an action if the page has replaced an element since it was found. */
    private static <T> T retryIfStale(Supplier<T> action) {
        while (true) {
            try {
                return action.get();
            } catch (StaleElementReferenceException e) {
                // Retry, so that the action finds the new element.
            }
        }
    }

    /** Waits until the text of the first match contains all of {@code parts}. */
    public void awaitText(String css, String... parts) {
        StringBuilder seen = new StringBuilder();
        await(() -> "the text of " + css + " contains " + List.of(parts) + "; it is: " + seen, () -> {
            seen.setLength(0);
            seen.append(readText(css));
            return List.of(parts).stream().allMatch(part -> seen.indexOf(part) >= 0);
        });
    }

    /** Waits until an expression on the page is true. */
    public void await(String expression) {
        await(() -> expression, () -> Boolean.TRUE.equals(evaluate(expression)));
    }

    private void await(Supplier<String> what, BooleanSupplier condition) {
        Await.await(
                () -> {
                    try {
                        return condition.getAsBoolean();
                    } catch (StaleElementReferenceException e) {
                        return false; // the page has just replaced the element
                    }
                },
                () -> what.get() + " on " + driver.getCurrentUrl());
    }

    /** Replaces the text of a field. */
    public void replaceFieldText(String css, String text) {
        retryIfStale(() -> {
            WebElement element = find(css);
            element.clear();
            element.sendKeys(text);
            return css;
        });
    }

    /**
     * Clicks with the mouse on the first element that matches a CSS selector. If the page moves or replaces the element
     * while the click is under way, the click is suppressed and tried again.
     */
    public void click(String css) {
        await(() -> "a click reaches " + css, () -> {
            WebElement element = find(css);
            executeScript(WATCH_CLICK, element);
            try {
                element.click();
            } catch (ElementClickInterceptedException | StaleElementReferenceException e) {
                // the click missed the element, and is repeated
            }
            // If endClick no longer exists, the click has opened another page, so it hit the element.
            return (Boolean) executeScript("return window.endClick?.() ?? true");
        });
    }

    /** Gives an element the focus, as the Tab key would. */
    public void focus(String css) {
        executeScript("arguments[0].focus()", find(css));
    }

    /** Presses keys on the element that has the focus, as a user without a mouse does. */
    public void pressKeys(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Presses Tab until the element with the given id has the focus. */
    public void tabTo(String id) {
        for (int i = 0; i < 40; i++) {
            if (id.equals(focusedElementId())) {
                return;
            }
            pressKeys(Keys.TAB);
        }
        throw new AssertionError("40 presses of Tab did not move the focus to the element with the id " + id);
    }

    /** Returns the id of the element that has the focus. */
    public String focusedElementId() {
        return driver.switchTo().activeElement().getAttribute("id");
    }

    /** Runs JavaScript statements on the page and returns their result. */
    public Object executeScript(String text, Object... arguments) {
        return driver.executeScript(text, arguments);
    }

    /**
     * Evaluates a JavaScript expression on the page and returns its value. If the value is a promise, waits for its
     * result.
     */
    public Object evaluate(String expression) {
        Object answer = driver.executeAsyncScript("const done = arguments[arguments.length - 1];"
                + "Promise.resolve().then(() => (" + expression
                + ")).then(done, e => done({failed: String(e)}));");
        if (answer instanceof Map<?, ?> map && map.containsKey("failed")) {
            throw new JavascriptException(expression + ": " + map.get("failed"));
        }
        return answer;
    }

    /** Evaluates a JavaScript expression on the page whose value is an integer. */
    public long evaluateLong(String expression) {
        return ((Number) evaluate(expression)).longValue();
    }

    /** Returns whether the page must be scrolled sideways. */
    public boolean isTooWide() {
        return (Boolean)
                executeScript("return document.documentElement.scrollWidth > document.documentElement.clientWidth");
    }

    /** Ignores browser messages that contain one of the given texts, until the next call of {@link #startFreshSession}. */
    public void ignoreErrors(String... parts) {
        ignoredErrors = List.of(parts);
    }

    /** Returns the browser's errors and warnings since the last call, such as violations of the security policy. */
    public List<String> drainConsoleErrors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(entry -> entry.getMessage())
                .filter(message -> ignoredErrors.stream().noneMatch(message::contains))
                .toList();
    }

    /**
     * Returns the accessibility violations of the page as it is now, found by axe-core: each with the rule, its help
     * text, and the elements.
     */
    public List<String> findAccessibilityViolations() {
        if (!Boolean.TRUE.equals(executeScript("return !!window.axe"))) {
            executeScript(readAxeScript());
        }
        @SuppressWarnings("unchecked")
        List<String> found = (List<String>)
                evaluate(
                        "axe.run({resultTypes: ['violations']}).then(result => result.violations.map("
                                + "each => each.id + ': ' + each.help + ': ' + each.nodes.map(node => node.target.join(' ')).join(', ')))");
        return found;
    }

    private static String readAxeScript() {
        try (InputStream file = Browser.class.getResourceAsStream("/axe.min.js")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Saves a screenshot if {@code -Dregente.pictures=DIRECTORY} is set. */
    public void saveScreenshot(String name) {
        String directory = System.getProperty("regente.pictures");
        if (directory != null) {
            try {
                Files.createDirectories(Path.of(directory));
                Files.write(Path.of(directory, name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
