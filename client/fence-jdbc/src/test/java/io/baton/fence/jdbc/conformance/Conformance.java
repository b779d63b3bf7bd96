package io.baton.fence.jdbc.conformance;

/** The cases that every supported database must pass. A subclass supplies the server. */
abstract class Conformance extends ServerSuite
    implements EpochCases,
        TerminationCases,
        WaitingCases,
        PoolCases,
        CallerTransactionCases,
        UncommittedClaimCases,
        LostClaimCases,
        DueTimeCases,
        SetupCases,
        ManualSqlCases {}
