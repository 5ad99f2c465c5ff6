package dev.regente.election.net;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses certificates and private keys in the PEM format (Base64 text between BEGIN and END lines). */
final class Pem {
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]+)-----END");

    private static final Set<String> KEYS = Set.of("PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY");

    private record Block(String label, String base64) {}

    private Pem() {}

    /** Returns whether these bytes look like PEM. */
    static boolean isPem(byte[] bytes) {
        return decodeLatin1(bytes).contains("-----BEGIN ");
    }

    /**
     * Returns all certificates, in order. If the bytes contain no PEM certificate block, they are parsed as DER or PKCS
     * #7.
     *
     * @param name the name of the file, for messages
     */
    static List<X509Certificate> parseCertificates(byte[] bytes, String name) throws CredentialException {
        List<X509Certificate> found = new ArrayList<>();
        try {
            for (Block block : parseBlocks(bytes)) {
                if (block.label().matches("(X509 )?CERTIFICATE")) {
                    found.addAll(parseEncodedCertificates(decodeBase64Block(block, name)));
                }
            }
        } catch (CertificateException e) {
            throw new CredentialException(name + " holds a certificate that cannot be read: " + e.getMessage(), e);
        }
        String none = name + " holds no certificate (a block that begins with -----BEGIN CERTIFICATE-----)";
        try {
            found = found.isEmpty() ? parseEncodedCertificates(bytes) : found;
        } catch (CertificateException e) {
            // Omit the cause, because the file may contain a private key, which the cause might quote.
            throw new CredentialException(none);
        }
        if (found.isEmpty()) {
            throw new CredentialException(none);
        }
        return found;
    }

    private static List<X509Certificate> parseEncodedCertificates(byte[] encoded) throws CertificateException {
        return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(encoded)).stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    /**
     * Parses the private key that belongs to {@code publicKey}. The private key must be unencrypted, and in PKCS #8 or
     * in the older RSA or EC format.
     */
    static PrivateKey parsePrivateKey(byte[] bytes, PublicKey publicKey, String name) throws CredentialException {
        String problem = "no private key (a block that begins with -----BEGIN PRIVATE KEY-----)";
        for (Block block : parseBlocks(bytes)) {
            if (KEYS.contains(block.label())) {
                return parsePrivateKey(block, publicKey, name);
            } else if (block.label().endsWith("PRIVATE KEY")) {
                problem = "a key in the form '" + block.label()
                        + "': write it as PKCS #8 without a password, with openssl pkcs8 -topk8 -nocrypt -in " + name;
            }
        }
        throw new CredentialException(name + " holds " + problem);
    }

    /**
     * Decodes a private key. The JDK reads only PKCS #8, so a key in the older RSA or EC format is first wrapped in a
     * PKCS #8 envelope. Kubernetes tools such as kubeadm, kind and k3s write those older formats.
     */
    private static PrivateKey parsePrivateKey(Block block, PublicKey publicKey, String name)
            throws CredentialException {
        byte[] der = decodeBase64Block(block, name);
        if (!block.label().equals("PRIVATE KEY")) {
            byte[] version = {0x02, 0x01, 0x00};
            der = encodeDerElement(0x30, version, extractAlgorithm(publicKey), encodeDerElement(0x04, der));
        }
        try {
            return KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(der));
        } catch (GeneralSecurityException e) {
            // Omit the cause, which might quote the key.
            throw new CredentialException(
                    name + " holds no private key for the certificate's algorithm, " + publicKey.getAlgorithm());
        }
    }

    /** Returns the first element in the DER sequence of a public key, which names the algorithm and the curve. */
    private static byte[] extractAlgorithm(PublicKey key) {
        byte[] der = key.getEncoded();
        int start = 2 + (der[1] < 0 ? der[1] & 0x7F : 0);
        return Arrays.copyOfRange(der, start, start + 2 + der[start + 1]);
    }

    private static byte[] encodeDerElement(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xFF) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7F) {
            out.write(0x81);
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    private static byte[] decodeBase64Block(Block block, String name) throws CredentialException {
        try {
            return Base64.getMimeDecoder().decode(block.base64());
        } catch (IllegalArgumentException e) {
            // Omit the cause, whose message might quote the key.
            throw new CredentialException(name + " is damaged: one of its PEM blocks is not valid Base64");
        }
    }

    private static List<Block> parseBlocks(byte[] bytes) {
        List<Block> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(decodeLatin1(bytes));
        while (matcher.find()) {
            blocks.add(new Block(matcher.group(1), matcher.group(2)));
        }
        return blocks;
    }

    private static String decodeLatin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
