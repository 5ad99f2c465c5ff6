package dev.regente.election.protocol;

/**
 * The parts of the rules R1 to R15 of {@code docs/internals/protocol/confirmation.md} that tests and labs can switch
 * off, to show what breaks without them. The public API has no such switch.
 *
 * <p>The package {@link dev.regente.election.confirmation} defines the terms, such as barrier, disk and release.
 */
public enum Rule {
    /** R1: a candidate's own vote is durable before it sends its first vote request, and before it counts any vote. */
    OWN_PROMISE_FIRST(1),
    /**
     * R1: the term of a campaign is above all terms that were seen, not only above the candidate's own vote. Pre-vote
     * answers report the voters' terms, so this rule also protects a candidate that has lost the record of its own
     * vote.
     */
    ABOVE_ALL_SEEN(1),
    /** R1: a voter gives its vote in each term to one candidate only, the one that {@code promisedTo} names. */
    PROMISE_ONCE(1),
    /** R1: a voter sends its vote only after the vote is durable. */
    PROMISE_DURABLE(1),
    /**
     * R1: after a failed write a voter gives no more votes, because a repeated write could report success without being
     * durable.
     */
    SILENT_AFTER_WRITE_ERROR(1),
    /** R2: no vote is granted while a barrier for another node runs. */
    BARRIER_ON_VOTE(2),
    /** R3: no heartbeat is acknowledged while a barrier for another node runs. */
    BARRIER_ON_ACK(3),
    /** R3: a winner acts only after a majority acknowledged a heartbeat of the term. */
    ACKS_BEFORE_ACTIVE(3),
    /** R3: the first acknowledgement of a term counts as a vote in it. */
    ACK_RAISES_PROMISE(3),
    /** R3: a voter acknowledges one leader in each term. */
    ONE_ACKED_LEADER(3),
    /**
     * R3: a process leads only in the newest term that it has won; late acknowledgements cannot make an older term
     * active.
     */
    ONE_LEAD_TERM(3),
    /** R4: the lease counts from the time at which the heartbeat was sent, not from the arrival of the answer. */
    LEASE_FROM_SEND(4),
    /** R4: the lease counts from the newest heartbeat that a majority has acknowledged, not just a single voter. */
    QTH_NEWEST_STAMP(4),
    /** R4: the leader's lease is shorter than the barriers, by the drift of the clocks and by a fixed safety margin. */
    DRIFT_OFF_THE_LEASE(4),
    /**
     * R4: an acknowledgement counts with the shorter of the leader's and the voter's lease, and with the larger of their
     * drift bounds.
     */
    SHORTER_LEASE(4),
    /** R5: a restarted voter waits for the end of any barrier that may have been running before the restart. */
    QUARANTINE(5),
    /** R5: only a release shortens a running barrier or quarantine, even if the voter's lease is shorter now. */
    BARRIER_NEVER_SHORTENED(5),
    /**
     * R6: whether a node leads is computed from the clock at each query, instead of being read from a flag that a timer
     * clears.
     */
    COMPUTED_ANSWER(6),
    /**
     * R7: a leader without a majority stops its heartbeats: if it can send but not receive, it must not prevent
     * elections.
     */
    HEARTBEATS_STOP(7),
    /** R7: the application is warned while the leadership still runs. */
    EARLY_WARNING(7),
    /** R8: a leader ends its leadership before it tells its successor to take over. */
    END_LEASE_BEFORE_HANDOFF(8),
    /** R8: a release ends a barrier only if it names exactly the leader and term that the barrier protects. */
    RELEASE_EXACT_TERM(8),
    /** R8: late acknowledgements never revive a leadership that was given up, or whose lease has run out. */
    ENDED_LEAD_STAYS_ENDED(8),
    /** R9: a node campaigns only after a majority has said that it would vote for it. */
    PRE_CHECK(9),
    /** R9: a node that may not vote grants no pre-vote, neither unasked nor in a lap of the ring. */
    PRE_VOTE_ONLY_IF_VOTING(9),
    /** R10: a voter does not refuse a candidate because of its rank. */
    PRIORITY_IS_NO_VETO(10),
    /**
     * R10: a preferred node that took over the leadership and soon lost it must wait longer before it may take over
     * again.
     */
    DAMPED_RETURN(10),
    /** R11: the back-off is reset only after a leadership has lasted, not after a term was won. */
    STABLE_BEFORE_RESET(11),
    /**
     * R12: if followers have voted in a higher term, the leader moves to a still higher term, so that it does not lose
     * their support.
     */
    RENEW_FOR_STRAGGLERS(12),
    /** R13: a node with a known id but another disk is not accepted as the same node. */
    KNOWN_IDENTITY(13),
    /** R13: a node with an empty disk does not vote until it is known that no earlier disk has voted under its id. */
    MUTE_WHEN_NEW(13),
    /**
     * R13: a node whose disk was restored from a copy does not vote until all other voters have reported their votes.
     */
    MUTE_WHEN_RETURNED(13),
    /**
     * R13: a node that notices that a peer has forgotten a vote stops counting that peer's votes, and informs the peer.
     */
    PEERS_REMEMBER(13),
    /**
     * R13: a new, restored or replaced disk votes in no term that an earlier or a later list of voters may have won. It counts
     * no answer that names a newer list, and skips a million terms if the answers do not come from a majority.
     */
    ABOVE_TERMS_OF_OTHER_LISTS(13),
    /** R13: a disk that waits for its admission asks the voters again when the members change. */
    ASK_AGAIN_AFTER_CHANGE(13),
    /** R13: an empty disk ignores the notice of a restore if the sender knows another disk under this node's id. */
    NOTICE_ONLY_FOR_KNOWN_DISK(13),
    /** R13: a node that is refused does not greet the sender in return, because that would be refused again. */
    NO_GREETING_AFTER_REFUSAL(13),
    /**
     * R13: a replacement disk founds no cluster once a peer has promised a term. If a majority is lost, it can be forced
     * instead, once all other voters have answered.
     */
    NO_FOUNDING_AFTER_PROMISE(13),
    /** R13: a node that has other voters to ask adopts no peer's list in which it is the only voter. */
    ONLY_VOTER_BY_OWN_LIST(13),
    /** R14: a change adds or removes one voter at most, so that each old majority shares a voter with each new one. */
    ONE_VOTER_AT_A_TIME(14),
    /**
     * R14: before a change, a majority has stored the current member list, and has acknowledged the leader under that
     * list in the leader's current term.
     */
    MEMBERS_STORED_BEFORE_CHANGE(14),
    /**
     * R14: at the level {@code leased}, before a change of voters, a majority of the present voters has granted what
     * remains of the leader's lease. What a new voter granted during an earlier membership does not count.
     */
    LEASE_GRANTED_BEFORE_CHANGE(14),
    /** R14: a new leader stores the member list again with its own term. */
    MEMBERS_TAKE_TERM(14),
    /** R14: a voter gives no vote to a candidate that has an older member list. */
    NO_VOTE_FOR_OLDER_MEMBERS(14),
    /**
     * R14: where writes are protected, a voter that makes the number of voters odd counts towards a commit only once a
     * majority has stored the list that names it.
     */
    MEMBERS_STORED_BEFORE_COMMIT(14),
    /** R14: where writes are protected, a vote counts only from a voter that has stored the candidate's member list. */
    VOTE_WITH_SAME_MEMBERS(14),
    /**
     * R15: no node adopts a member list that cannot have evolved from its own, and a node whose disk has forgotten a
     * change stops.
     */
    MEMBERS_DESCEND(15);

    private final int number;

    Rule(int number) {
        this.number = number;
    }

    /** Returns the number of the rule that this constant is part of, from 1 to 15. */
    public int number() {
        return number;
    }
}
