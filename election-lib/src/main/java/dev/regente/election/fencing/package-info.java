/**
 * Guards for resources that several nodes write to. A guard allows work only under a fencing token that is not smaller
 * than any it has seen. So a leader that was replaced, and does not know it yet, cannot change the resource any more.
 *
 * <table>
 * <caption>Which guard for which resource</caption>
 * <tr><th>the resource is</th><th>guard</th></tr>
 * <tr><td>an object in one process</td><td>{@link dev.regente.election.fencing.MemoryGuard}</td></tr>
 * <tr><td>files that several processes of a machine write</td><td>{@link
 * dev.regente.election.fencing.FileGuard}</td></tr> <tr><td>a relational database</td><td>{@link
 * dev.regente.election.fencing.JdbcGuard}</td></tr> <tr><td>behind HTTP</td><td>{@link
 * dev.regente.election.fencing.FencingHeader} and one of the above at the server</td></tr> </table>
 *
 * <p>A guard does not use the election: it runs where the resource is, and needs only the token.
 */
@NullMarked
package dev.regente.election.fencing;

import org.jspecify.annotations.NullMarked;
