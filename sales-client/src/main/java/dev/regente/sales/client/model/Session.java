package dev.regente.sales.client.model;

/**
 * The session of the logged-in user.
 *
 * @param token the secret that authenticates requests, which must never be shown or logged
 * @param name the user's name
 * @param role {@code seller} or {@code manager}
 */
public record Session(String token, String name, String role) {
    public boolean isManager() {
        return role.equals("manager");
    }

    @Override
    public String toString() {
        return "Session[" + name + ", " + role + "]";
    }
}
