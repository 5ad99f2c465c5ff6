package dev.regente.election.net;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * The certificate with which this process identifies itself, together with its private key.
 *
 * @param name the name of the certificate's file, for use in error messages
 * @param key the private key of the first certificate in {@code chain}
 * @param chain the certificate itself, followed by the intermediate certificates up to its authority
 */
public record OwnCertificate(String name, PrivateKey key, List<X509Certificate> chain) {
    private static final char[] IN_MEMORY = "in-memory".toCharArray();

    /**
     * Reads a certificate and its private key. They are either in two PEM files, or together in one PKCS #12 file. The
     * password of a PKCS #12 file is the first line of a separate file.
     *
     * @param certificate the certificate in PEM, or a PKCS #12 file
     * @param key the private key in PEM; null with PKCS #12
     * @param password the file with the password of the PKCS #12 file; null with PEM
     * @throws CredentialException if the certificate and the key cannot be read or do not belong together, or the
     *     certificate is not valid now
     */
    public static OwnCertificate read(Path certificate, Path key, Path password) throws CredentialException {
        OwnCertificate read = key == null ? readPkcs12(certificate, password) : readPem(certificate, key);
        read.checkKeyMatchesCertificate();
        read.checkValidity();
        return read;
    }

    /** Reads the certificates of authorities, in PEM. */
    public static List<X509Certificate> readAuthorities(Path file) throws CredentialException {
        return Pem.parseCertificates(SecretFile.read("the CA certificate file", file), file.toString());
    }

    /**
     * Creates the TLS context of a client from PEM texts.
     *
     * @param authorities the certificates of the authorities to trust; null for those that the JDK trusts
     * @param certificate the client's certificate; null if it has none
     * @param key the private key of that certificate
     */
    public static SSLContext createClientContext(byte[] authorities, byte[] certificate, byte[] key)
            throws CredentialException, GeneralSecurityException, IOException {
        TrustManager[] trust =
                authorities == null ? null : createTrustManagers(Pem.parseCertificates(authorities, "the authority"));
        if (certificate == null) {
            return createContext(null, trust);
        }
        String name = "the client certificate";
        List<X509Certificate> chain = Pem.parseCertificates(certificate, name);
        return new OwnCertificate(name, Pem.parsePrivateKey(key, chain.get(0).getPublicKey(), "client-key"), chain)
                .createContext(trust);
    }

    /** Returns trust managers that accept certificates of these authorities. */
    public static TrustManager[] createTrustManagers(List<X509Certificate> authorities)
            throws GeneralSecurityException, IOException {
        KeyStore roots = createEmptyKeyStore();
        for (int i = 0; i < authorities.size(); i++) {
            roots.setCertificateEntry("authority" + i, authorities.get(i));
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(roots);
        return factory.getTrustManagers();
    }

    /** Creates a TLS context with this certificate; {@code trust} is null for the authorities that the JDK trusts. */
    public SSLContext createContext(TrustManager[] trust) throws GeneralSecurityException, IOException {
        KeyStore keys = createEmptyKeyStore();
        keys.setKeyEntry("own", key, IN_MEMORY, chain.toArray(new Certificate[0]));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keys, IN_MEMORY);
        return createContext(factory.getKeyManagers(), trust);
    }

    /** Creates a TLS context. Pass null as {@code keys} for a context without a certificate of its own. */
    public static SSLContext createContext(KeyManager[] keys, TrustManager[] trust) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, trust, null);
        return context;
    }

    private static KeyStore createEmptyKeyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static OwnCertificate readPem(Path certificate, Path keyFile) throws CredentialException {
        byte[] bytes = SecretFile.read("the certificate", certificate);
        if (!Pem.isPem(bytes)) {
            throw new CredentialException(
                    certificate + " is not PEM; if it is PKCS #12, give its password file instead of a key file");
        }
        List<X509Certificate> chain = Pem.parseCertificates(bytes, certificate.toString());
        byte[] secret = SecretFile.readPrivate("the private key", keyFile);
        return new OwnCertificate(
                certificate.toString(),
                Pem.parsePrivateKey(secret, chain.get(0).getPublicKey(), keyFile.toString()),
                chain);
    }

    private static OwnCertificate readPkcs12(Path file, Path password) throws CredentialException {
        byte[] bytes = SecretFile.readPrivate("the key store", file);
        char[] passwordChars = password == null
                ? new char[0]
                : SecretFile.readFirstLine("the password", password).toCharArray();
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(bytes), passwordChars);
            for (String alias : Collections.list(store.aliases())) {
                if (store.getKey(alias, passwordChars) instanceof PrivateKey found) {
                    List<X509Certificate> chain = Arrays.stream(store.getCertificateChain(alias))
                            .map(X509Certificate.class::cast)
                            .toList();
                    return new OwnCertificate(file.toString(), found, chain);
                }
            }
        } catch (IOException | GeneralSecurityException e) {
            boolean locked =
                    e instanceof UnrecoverableKeyException || e.getCause() instanceof UnrecoverableKeyException;
            throw new CredentialException(
                    file + " cannot be opened: "
                            + (locked ? "the password is not the first line of " + password : "is it PKCS #12?"),
                    e);
        }
        throw new CredentialException(file + " holds no private key");
    }

    /** Checks that the key belongs to the certificate, by signing and verifying a text. */
    private void checkKeyMatchesCertificate() throws CredentialException {
        String algorithm = key.getAlgorithm();
        String signing = switch (algorithm) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> algorithm;
        };
        boolean belongs;
        try {
            byte[] sample = "regente".getBytes(StandardCharsets.UTF_8);
            Signature signature = Signature.getInstance(signing);
            signature.initSign(key);
            signature.update(sample);
            byte[] signed = signature.sign();
            signature.initVerify(chain.get(0).getPublicKey());
            signature.update(sample);
            belongs = signature.verify(signed);
        } catch (GeneralSecurityException e) {
            throw new CredentialException(
                    "keys of the kind " + algorithm + " cannot be used: create an EC or RSA key", e);
        }
        if (!belongs) {
            throw new CredentialException("the private key does not belong to the certificate in " + name);
        }
    }

    private void checkValidity() throws CredentialException {
        X509Certificate own = chain.get(0);
        try {
            own.checkValidity();
        } catch (CertificateExpiredException e) {
            throw new CredentialException(
                    "the certificate in " + name + " has expired, on "
                            + own.getNotAfter().toInstant(),
                    e);
        } catch (CertificateNotYetValidException e) {
            throw new CredentialException(
                    "the certificate in " + name + " is valid only from "
                            + own.getNotBefore().toInstant() + " on",
                    e);
        }
    }

    @Override
    public String toString() {
        return "OwnCertificate[" + chain.get(0).getSubjectX500Principal() + "]";
    }
}
