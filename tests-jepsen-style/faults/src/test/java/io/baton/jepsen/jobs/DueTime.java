package io.baton.jepsen.jobs;

/** One due time of a job, in Unix milliseconds. */
record DueTime(String job, long millis) {}
