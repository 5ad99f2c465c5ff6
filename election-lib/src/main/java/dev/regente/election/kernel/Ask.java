package dev.regente.election.kernel;

/**
 * A request to a {@link Kernel} from its own node: from the application, or from another kernel on the node. Each
 * protocol declares its requests as records. A kernel ignores a request that it does not know, and reports that in an
 * {@link Explanation}. Answers, if there are any, are published as a {@link Notice}.
 */
public interface Ask {}
