package dev.regente.page;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Closes the browser's pages after each test class with the tag {@code browser}. JUnit finds it as a service. */
public final class PageCleanupListener implements TestExecutionListener {
    private static final TestTag BROWSER = TestTag.create("browser");

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isContainer() && test.getTags().contains(BROWSER)) {
            Browser.closePages();
        }
    }
}
