package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import java.nio.file.Path;
import java.util.List;

/** The source from which a node loads its keys or its certificate, usually a set of files. */
public interface CredentialSource {
    /** Returns whether connections with these credentials are encrypted. */
    boolean encrypts();

    /** Returns the files, so that the caller can detect changes. */
    List<Path> files();

    /**
     * Reads the files.
     *
     * @param cluster the name of the cluster
     * @param self the node to which the credentials must belong
     * @throws CredentialException if a file is missing, damaged, readable by other users, or belongs to another node
     */
    Credentials load(String cluster, NodeId self) throws CredentialException;
}
