/**
 * Runs {@linkplain dev.regente.election.kernel.Kernel kernels} on a real node, and connects them to the application, the
 * lease store and operators.
 *
 * <ul>
 * <li>{@link NodeLoop} starts and stops the node and accepts requests from other threads. {@link KernelEventQueue}
 * delivers events to the kernels one at a time. {@link KernelHost} sends the messages and starts the timers that a kernel
 * requests, and {@link DiskThread} writes the kernel's state to its <i>stores</i>, which are files.
 * <li>{@link StoreThread} executes the election's requests to a lease store, and {@link CandidateRegistration} keeps this
 * process listed there as a candidate.
 * <li>{@link EligibilityWatch} calls the application's eligibility checks, and tells the elections whether this node may
 * lead.
 * <li>An operator's {@link MemberClient} sends a {@link MemberRequest} in the text format of {@link MemberCodec}. The
 * leader's {@link MemberService} checks {@link MembershipPermissions}, and asks the kernel for the next step of the change.
 * </ul>
 */
package dev.regente.election.runtime;
