package dev.regente.sales.http.access;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of IP addresses in CIDR notation, such as {@code 10.0.0.0/8}.
 *
 * @param addressBytes the length of an address: 4 for IPv4, 16 for IPv6
 * @param prefix the leading bits that all addresses in the range share
 * @param hostBits the number of bits after the prefix
 */
public record AddressRange(int addressBytes, BigInteger prefix, int hostBits) {
    private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1?[0-9]{1,2})";
    private static final Pattern LITERAL =
            Pattern.compile(BYTE + "(\\." + BYTE + "){3}|[0-9a-fA-F:][0-9a-fA-F:.]*:[0-9a-fA-F:.]*");
    private static final Pattern FORM = Pattern.compile("([0-9a-fA-F:.]+)(?:/([0-9]{1,3}))?");

    /**
     * Parses {@code 10.0.0.7}, {@code 10.0.0.0/8} or {@code fd00::/8}.
     *
     * @throws IllegalArgumentException with a one-line message, if the text is invalid
     */
    public static AddressRange parse(String text) {
        Matcher form = FORM.matcher(text.strip());
        InetAddress address = form.matches() ? parseLiteral(form.group(1)) : null;
        int bits = address == null ? 0 : address.getAddress().length * 8;
        int given = address == null || form.group(2) == null ? bits : Integer.parseInt(form.group(2));
        if (address == null || given > bits) {
            throw new IllegalArgumentException("'" + text + "' is not an address such as 10.0.0.7 or 10.0.0.0/8");
        }
        return new AddressRange(bits / 8, extractPrefix(address, bits - given), bits - given);
    }

    /** Parses a literal IP address without a DNS lookup. Returns null if the text is not an IP address. */
    static InetAddress parseLiteral(String text) {
        try {
            return LITERAL.matcher(text).matches() ? InetAddress.getByName(text) : null;
        } catch (UnknownHostException e) {
            return null;
        }
    }

    private static BigInteger extractPrefix(InetAddress address, int hostBits) {
        return new BigInteger(1, address.getAddress()).shiftRight(hostBits);
    }

    public boolean contains(InetAddress address) {
        return address.getAddress().length == addressBytes
                && extractPrefix(address, hostBits).equals(prefix);
    }
}
