package dev.regente.sales.http.access;

import java.util.Optional;

/**
 * The rate limits that apply to each client. An empty value means that there is no limit.
 *
 * @param session the limit for the requests of one login session
 * @param address the limit for requests from one IP address that carry no session known to this node
 * @param login the limit for logins, new accounts and new passwords from one address. Each of these requests hashes a
 *     password, which takes the server about a tenth of a second.
 * @param newAccount the limit for new accounts from one address, unless a manager creates them
 */
public record RequestLimits(
        Optional<RateLimit> session,
        Optional<RateLimit> address,
        Optional<RateLimit> login,
        Optional<RateLimit> newAccount) {}
