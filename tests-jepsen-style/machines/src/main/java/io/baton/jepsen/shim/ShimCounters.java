package io.baton.jepsen.shim;

/**
 * Counts the faults that were actually injected since the control file was created, across restarts
 * of the process. Tests check these counters, because a fault that affected no call proves nothing.
 *
 * @param pid the process that most recently loaded the library, or 0 if none has
 * @param fsyncs the number of fsync calls on files in the disk's directory, regardless of their
 *     result
 * @param fsyncsDelayed the number of fsync calls that were delayed
 * @param fsyncsFailed the number of fsync calls that were made to fail
 * @param writesFailed the number of writes that were made to fail
 * @param writesCut the number of writes that were shortened
 * @param spaceAnswers the number of times that fake free space was reported
 * @param waits the number of timed waits on a clock that the library controls, at any rate
 * @param uptimeReads the number of reads of {@code /proc/uptime}
 */
public record ShimCounters(
    long pid,
    long fsyncs,
    long fsyncsDelayed,
    long fsyncsFailed,
    long writesFailed,
    long writesCut,
    long spaceAnswers,
    long waits,
    long uptimeReads) {}
