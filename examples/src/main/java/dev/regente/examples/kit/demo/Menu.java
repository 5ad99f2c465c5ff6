package dev.regente.examples.kit.demo;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** A menu, which is shown again after each action. */
public final class Menu {
    /** The action of a menu item. */
    @FunctionalInterface
    public interface Action {
        /** Runs the action. */
        void run() throws IOException;
    }

    /** Thrown by an action to leave its menu. */
    public static final class Leave extends RuntimeException {}

    private final String title;
    /** The actions by what the user types. */
    private final Map<String, Action> actions = new LinkedHashMap<>();

    private final Map<String, String> labels = new LinkedHashMap<>();

    /** Creates an empty menu. */
    public Menu(String title) {
        this.title = title;
    }

    /** Adds an item, whose label is the message {@code menu.KEY}; the user types what follows the last dot of the key. */
    public Menu item(String key, Action action) {
        String typed = key.substring(key.lastIndexOf('.') + 1);
        actions.put(typed, action);
        labels.put(typed, "menu." + key);
        return this;
    }

    /** Adds the item that leaves this menu. */
    public Menu exit(String key) {
        return item(key, () -> {
            throw new Leave();
        });
    }

    /** Shows the menu and runs the chosen actions until one of them leaves it. */
    public void run(Dialog dialog) throws IOException {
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
            } catch (Leave e) {
                return;
            } catch (Dialog.Back e) {
                // the user left a question of this action
            }
        }
    }
}
