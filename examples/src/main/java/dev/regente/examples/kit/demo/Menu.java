package dev.regente.examples.kit.demo;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** A terminal menu that is shown again after each action, until the user leaves it. */
public final class Menu {
    /** The action of a menu item. */
    @FunctionalInterface
    public interface Action {
        /** Runs the action. */
        void run() throws IOException;
    }

    /** Thrown by an action to leave its menu. */
    public static final class ExitRequested extends RuntimeException {}

    private final String title;
    /** The actions, keyed by the text that the user types to select them. */
    private final Map<String, Action> actions = new LinkedHashMap<>();

    private final Map<String, String> labels = new LinkedHashMap<>();

    /** Creates an empty menu. */
    public Menu(String title) {
        this.title = title;
    }

    /**
     * Adds a menu item. For example, with the key {@code staff.1}, the label is the localized message {@code
     * menu.staff.1}, and the user selects the item by typing 1, the part of the key after the last dot.
     */
    public Menu addItem(String key, Action action) {
        String typed = key.substring(key.lastIndexOf('.') + 1);
        actions.put(typed, action);
        labels.put(typed, "menu." + key);
        return this;
    }

    /** Adds the item that leaves this menu. */
    public Menu addExitItem(String key) {
        return addItem(key, () -> {
            throw new ExitRequested();
        });
    }

    /** Shows the menu and runs the chosen actions until one of them leaves it. */
    public void showUntilExit(TerminalDialog dialog) throws IOException {
        while (true) {
            dialog.show("");
            dialog.show(title);
            labels.values().forEach(dialog::showMessage);
            Action chosen = actions.get(dialog.askLine("option").strip());
            try {
                if (chosen == null) {
                    dialog.showMessage("option.invalid");
                } else {
                    chosen.run();
                }
            } catch (ExitRequested e) {
                return;
            } catch (TerminalDialog.Cancelled e) {
                // The user cancelled a question of this action, so the menu is shown again.
            }
        }
    }
}
