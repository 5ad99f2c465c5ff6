package dev.regente.sales.file.model;

import dev.regente.sales.table.TextNormalizer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The known stores and sellers, for looking up those that a sales file mentions. A file may refer to a store or seller
 * by id or by name. An id is also recognized if a spreadsheet has removed its leading zeros.
 */
public final class StoreAndSellerCatalog {
    private static final int CPF_LENGTH = 11;

    private final Map<String, CatalogEntry> stores;
    private final Map<String, CatalogEntry> sellers;
    private final Map<String, String> storesByName;
    private final Map<String, String> sellersByName;
    private final boolean acceptsAll;

    private StoreAndSellerCatalog(List<CatalogEntry> stores, List<CatalogEntry> sellers, boolean acceptsAll) {
        this.stores = indexById(stores);
        this.sellers = indexById(sellers);
        this.acceptsAll = acceptsAll;
        storesByName = indexByName(stores);
        sellersByName = indexByName(sellers);
    }

    /** Creates a catalog of known stores and sellers. */
    public static StoreAndSellerCatalog of(List<CatalogEntry> stores, List<CatalogEntry> sellers) {
        return new StoreAndSellerCatalog(stores, sellers, false);
    }

    /** Creates a catalog that accepts every id. */
    public static StoreAndSellerCatalog acceptingAll() {
        return new StoreAndSellerCatalog(List.of(), List.of(), true);
    }

    private static Map<String, CatalogEntry> indexById(Collection<CatalogEntry> places) {
        Map<String, CatalogEntry> found = new HashMap<>();
        places.forEach(place -> found.put(place.id(), place));
        return found;
    }

    /** Builds a map from names to ids. A name that is not unique maps to an empty string. */
    private static Map<String, String> indexByName(Collection<CatalogEntry> places) {
        Map<String, String> found = new HashMap<>();
        for (CatalogEntry place : places) {
            found.merge(normalize(place.name()), place.id(), (one, other) -> "");
            found.putIfAbsent(normalize(stripLeadingZeros(place.id())), place.id());
        }
        return found;
    }

    private static String normalize(String name) {
        return TextNormalizer.normalize(name).replaceAll("\\s+", " ").strip();
    }

    private static String stripLeadingZeros(String id) {
        return id.matches("0+\\d+") ? id.replaceFirst("^0+(?=\\d)", "") : id;
    }

    /** Returns the id of the store if there is exactly one. */
    public Optional<String> onlyStore() {
        return stores.size() == 1 ? stores.keySet().stream().findFirst() : Optional.empty();
    }

    /**
     * Returns the id of the store whose id or name is {@code written}. Returns {@code Optional.empty()} if there is no
     * such store, and an empty string if several stores have this name.
     */
    public Optional<String> findStore(String written) {
        return acceptsAll || stores.containsKey(written)
                ? Optional.of(written)
                : Optional.ofNullable(storesByName.get(normalize(written)));
    }

    /**
     * Returns the id of the seller whose id or name is {@code written}. A seller's id is the CPF. Returns
     * {@code Optional.empty()} if there is no such seller, and an empty string if several sellers have this name. If
     * the catalog lists no sellers, every text is accepted.
     */
    public Optional<String> findSeller(String written) {
        // A program that treated the CPF as a number may have added thousands separators or a final ".0".
        String digits = written.replaceFirst("[.,]0$", "").replaceAll("[\\s\u00A0.,/-]", "");
        String padded = digits.matches("\\d{8,10}") ? "0".repeat(CPF_LENGTH - digits.length()) + digits : digits;
        if (acceptsAll || sellers.isEmpty()) {
            return Optional.of(digits.matches("\\d+") ? padded : written);
        }
        return sellers.containsKey(padded)
                ? Optional.of(padded)
                : Optional.ofNullable(sellersByName.get(normalize(written)));
    }

    /**
     * Returns whether each sale must name its seller, which is the case if the catalog lists sellers. The catalog lists
     * sellers when a manager imports the sales of other users.
     */
    public boolean needsSeller() {
        return !sellers.isEmpty();
    }

    /** Returns the name of a store, or the id if the store is unknown. */
    public String storeName(String id) {
        return stores.containsKey(id) ? stores.get(id).name() : id;
    }

    /** Returns whether a text is the name or id of a known store. */
    public boolean hasStore(String store) {
        return !acceptsAll && findStore(store).filter(id -> !id.isEmpty()).isPresent();
    }

    /** Returns whether the name or id of a known store starts with {@code text}. */
    public boolean isStorePrefix(String text) {
        String start = normalize(text);
        return storesByName.keySet().stream().anyMatch(name -> name.startsWith(start));
    }
}
