package dev.regente.sales.domain;

import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A {@link SalesState} that is kept in memory. Tests use it as the reference implementation with which they compare the
 * database.
 */
public final class InMemorySalesState implements SalesState {
    private final Map<Cpf, User> users = new TreeMap<>();
    private final List<Session> sessions = new ArrayList<>();
    private final Map<String, Chain> chains = new TreeMap<>();
    private final Map<String, Store> stores = new TreeMap<>();
    private final Map<String, Sale> sales = new LinkedHashMap<>();
    private final Map<String, Batch> batches = new TreeMap<>();
    private final Map<Cpf, LoginFailures> failures = new TreeMap<>();
    public final List<Audit> audit = new ArrayList<>();
    private final Map<String, Import> imports = new TreeMap<>();
    private final Map<String, String> importOfSale = new TreeMap<>();

    @Override
    public Optional<User> findUser(Cpf cpf) {
        return Optional.ofNullable(users.get(cpf));
    }

    /** Returns the session with this token hash, expired or not. */
    public Optional<Session> findSession(Value.Bytes tokenHash) {
        return sessions.stream().filter(s -> s.tokenHash().equals(tokenHash)).findFirst();
    }

    @Override
    public Optional<Chain> findChain(String id) {
        return Optional.ofNullable(chains.get(id));
    }

    @Override
    public Optional<Store> findStore(String id) {
        return Optional.ofNullable(stores.get(id));
    }

    @Override
    public Optional<Sale> findSale(String id) {
        return Optional.ofNullable(sales.get(id));
    }

    @Override
    public boolean hasManager() {
        return users.values().stream().anyMatch(u -> isManager(u.cpf()));
    }

    @Override
    public boolean isEmpty() {
        return chains.isEmpty() && stores.isEmpty() && sales.isEmpty();
    }

    @Override
    public void put(User user) {
        users.put(user.cpf(), user);
    }

    @Override
    public void put(Session session) {
        closeSession(session.tokenHash());
        sessions.add(session);
    }

    @Override
    public void put(Chain chain) {
        chains.put(chain.id(), chain);
    }

    @Override
    public void put(Store store) {
        stores.put(store.id(), store);
    }

    @Override
    public void add(Sale sale) {
        if (sales.putIfAbsent(sale.id(), sale) != null) {
            throw new IllegalStateException("sale " + sale.id() + " already exists");
        }
    }

    @Override
    public void markVoid(Sale voided) {
        sales.put(voided.id(), voided);
    }

    @Override
    public void markValid(Sale sale) {
        sales.put(sale.id(), sale.withoutVoiding());
    }

    @Override
    public long sumReturns(String sale) {
        return sales.values().stream()
                .filter(each ->
                        each.voided().isEmpty() && each.details().original().equals(sale))
                .mapToLong(each -> -each.cents())
                .sum();
    }

    @Override
    public Optional<Import> findImport(String id) {
        return Optional.ofNullable(imports.get(id));
    }

    @Override
    public void put(Import changed) {
        imports.put(changed.id(), changed);
    }

    @Override
    public void addToImport(String id, int count, long cents) {
        List<String> ids = new ArrayList<>(sales.keySet());
        ids.subList(ids.size() - count, ids.size()).forEach(sale -> importOfSale.put(sale, id));
    }

    @Override
    public List<Sale> listImportSales(String id, Optional<Sale.Voiding> voided, int limit) {
        return sales.values().stream()
                .filter(sale ->
                        id.equals(importOfSale.get(sale.id())) && sale.voided().equals(voided))
                .limit(limit)
                .toList();
    }

    @Override
    public void add(Batch batch) {
        if (batches.putIfAbsent(batch.id(), batch) != null) {
            throw new IllegalStateException("batch " + batch.id() + " already exists");
        }
    }

    @Override
    public Optional<Batch> findBatch(String id) {
        return Optional.ofNullable(batches.get(id));
    }

    @Override
    public Optional<LoginFailures> findLoginFailures(Cpf cpf) {
        return Optional.ofNullable(failures.get(cpf));
    }

    @Override
    public void put(LoginFailures now) {
        failures.put(now.cpf(), now);
    }

    @Override
    public void clearLoginFailures(Cpf cpf) {
        failures.remove(cpf);
    }

    @Override
    public void closeSessions(Cpf cpf, Optional<Value.Bytes> keep) {
        sessions.removeIf(
                s -> s.cpf().equals(cpf) && keep.filter(s.tokenHash()::equals).isEmpty());
    }

    @Override
    public void closeSession(Value.Bytes tokenHash) {
        sessions.removeIf(s -> s.tokenHash().equals(tokenHash));
    }

    @Override
    public void dropSessionsExpiredAt(long millis) {
        sessions.removeIf(s -> s.expiresMillis() <= millis);
    }

    @Override
    public void keepNewestSessions(Cpf cpf, int keep) {
        List<Session> own = new ArrayList<>(
                sessions.stream().filter(s -> s.cpf().equals(cpf)).toList());
        own.sort(Comparator.comparingLong(Session::expiresMillis)
                .reversed()
                .thenComparing(s -> s.tokenHash().toArray(), java.util.Arrays::compareUnsigned));
        own.stream().skip(keep).forEach(s -> closeSession(s.tokenHash()));
    }

    @Override
    public void appendAudit(Audit line) {
        audit.add(line);
    }
}
