package dev.regente.sales.http.access;

import java.util.Optional;

/**
 * The rate limits of each client; empty for no limit.
 *
 * @param session the limit for the requests of one session
 * @param address the limit for requests from one address without a session that this node knows
 * @param login the limit for logins, new accounts and new passwords from one address; each costs the server a tenth of
 *     a second
 * @param newAccount the limit for new accounts from one address, unless a manager creates them
 */
public record RequestLimits(
        Optional<Rate> session, Optional<Rate> address, Optional<Rate> login, Optional<Rate> newAccount) {}
