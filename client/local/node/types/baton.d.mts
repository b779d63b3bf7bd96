export type Grant = {
    /**
     * the fencing token
     */
    epoch: number;
    /**
     * the name under which a fence stores the epoch
     */
    resource: string;
    slot?: number;
    due?: Date;
    attempt?: number;
    /**
     * asks the work to finish
     */
    ending: AbortSignal;
    /**
     * asks the work to stop immediately
     */
    lost: AbortSignal;
    /**
     * aborts with the caller's signal, with `lost`, and for the role
     * with `ending`
     */
    signal: AbortSignal;
    /**
     * gives a sign of progress, as each check of a signal does. After
     * the first call, the work must keep giving signs, even while it listens for the abort
     */
    progress: () => void;
};
export type Options = {
    /**
     * cancels the wait, and the work
     */
    signal?: AbortSignal;
    /**
     * the longest wait before a {@link Refused}; unlimited by default
     */
    wait?: number;
    /**
     * Baton kills a holder whose event loop is blocked for this long;
     * 10 s by default
     */
    heartbeat?: number;
};
export type RoleOptions = Options & {
    slot?: number;
    shared?: boolean;
};
export type Member = {
    id: string;
    role: string;
    address: string;
    readiness: string;
};
export type Status = {
    group: string;
    member: string;
    role: "active" | "passive";
    connected: boolean;
    slots: {
        slot: number;
        epoch: number;
    }[];
    members: Member[];
};
export type Token = {
    resource: string;
    epoch: number;
};
export type Queryable = {
    query(...parameters: any[]): any;
};
export type Query = Record<string, string | number | boolean | undefined>;
export type Work<T> = (grant: Grant) => T | Promise<T>;
/**
 * The active role, a lock or a job run. It is held until the work's promise settles. An abort
 * ends only the work's wait, so the grant is then kept until the work's worker threads and its
 * subprocesses, which get SIGTERM, have exited. `unref()` exempts one that the program shares.
 * Baton kills a holder that stops too late.
 *
 * @typedef {object} Grant
 * @property {number} epoch the fencing token
 * @property {string} resource the name under which a fence stores the epoch
 * @property {number} [slot]
 * @property {Date} [due]
 * @property {number} [attempt]
 * @property {AbortSignal} ending asks the work to finish
 * @property {AbortSignal} lost asks the work to stop immediately
 * @property {AbortSignal} signal aborts with the caller's signal, with `lost`, and for the role
 *   with `ending`
 * @property {() => void} progress gives a sign of progress, as each check of a signal does. After
 *   the first call, the work must keep giving signs, even while it listens for the abort
 *
 * @typedef {object} Options
 * @property {AbortSignal} [signal] cancels the wait, and the work
 * @property {number} [wait] the longest wait before a {@link Refused}; unlimited by default
 * @property {number} [heartbeat] Baton kills a holder whose event loop is blocked for this long;
 *   10 s by default
 *
 * @typedef {Options & { slot?: number, shared?: boolean }} RoleOptions
 * @typedef {{ id: string, role: string, address: string, readiness: string }} Member
 * @typedef {{ group: string, member: string, role: "active" | "passive", connected: boolean,
 *   slots: { slot: number, epoch: number }[], members: Member[] }} Status
 * @typedef {{ resource: string, epoch: number }} Token what {@link fence} needs of a grant
 * @typedef {{ query(...parameters: any[]): any }} Queryable
 * @typedef {Record<string, string | number | boolean | undefined>} Query
 */
/** @template T @typedef {(grant: Grant) => T | Promise<T>} Work */
/** A failed request. `code` is the API's error code, such as "unavailable". */
export declare class BatonError extends Error {
    code: string;
    /** @param {string} code @param {string} message @param {unknown} [cause] */
    constructor(code: string, message: string, cause?: unknown);
}
/** The member is not active, the lock is busy, or the due time was already run. */
export declare class Refused extends BatonError {
}
/** The grant ended before the work did. The result of a run did not count. */
export declare class Lost extends BatonError {
}
/** The database knows a later grant. Nothing was written, and the work must stop. */
export declare class Fenced extends BatonError {
}
/**
 * Holds the active role, or one slot. Only one caller in the member gets it, unless it is shared.
 *
 * @template T @param {Work<T>} work @param {RoleOptions} [options]
 */
export declare function active<T>(work: Work<T>, options?: RoleOptions): Promise<T>;
/**
 * Holds a lock of the group. It is not reentrant.
 *
 * @template T @param {string} name @param {Work<T>} work @param {Options} [options]
 */
export declare function lock<T>(name: string, work: Work<T>, options?: Options): Promise<T>;
/**
 * Claims `due`, or the current period of `every`. Rejects with {@link Refused} if another caller
 * has. The run succeeds only if the work does not throw, and ends before `lost` aborts.
 *
 * @template T @param {string} name @param {{ every?: number, due?: Date }} time
 * @param {Work<T>} work @param {Options} [options]
 */
export declare function once<T>(name: string, time: {
    every?: number;
    due?: Date;
}, work: Work<T>, options?: Options): Promise<T>;
/**
 * Calls the work whenever this process gets the active role, until `options.signal` aborts.
 * Rejects if the work throws before it is asked to end.
 *
 * @param {Work<unknown>} work @param {Omit<RoleOptions, "wait">} [options]
 */
export declare function whileActive(work: Work<unknown>, options?: Omit<RoleOptions, "wait">): Promise<void>;
/**
 * Yields the member's role and the group's members: now, and after each change.
 *
 * @param {{ signal?: AbortSignal }} [options] @returns {AsyncGenerator<Status, void>}
 */
export declare function watch({ signal }?: {
    signal?: AbortSignal;
}): AsyncGenerator<Status, void>;
/** Reports whether this member can be active. @param {boolean} ready @param {string} [reason] */
export declare function setReady(ready: boolean, reason?: string): Promise<void>;
/**
 * Returns the grant under which `baton run`, `baton lock` or `baton once` started a command.
 *
 * @returns {Token}
 */
export declare function fromEnvironment(): Token;
/**
 * Runs the work in a PostgreSQL transaction that commits only before any later grant's.
 *
 *     await baton.fence(pool, grant, (client) => client.query("UPDATE ..."));
 *
 * The database is a Pool of node-postgres, or a connected Client without an open transaction. Only
 * the statements on the client that the work gets are fenced. If the work throws, they roll back.
 *
 * Rejects with {@link Fenced} if the grant is superseded, and with the code "rolled-back" if the
 * work has ignored a failed statement or has ended the transaction. A transaction of an earlier
 * grant gets 250 ms to finish. Its session is then terminated, which its holder sees as the
 * driver's error.
 *
 * @template {Queryable} D @template T @param {D} database @param {Token} grant
 * @param {(client: Pick<D, "query">) => T | Promise<T>} work @returns {Promise<T>}
 */
export declare function fence<D extends Queryable, T>(database: D, grant: Token, work: (client: Pick<D, "query">) => T | Promise<T>): Promise<T>;
