import manifest from '../../package.json' with { type: 'json' }

/**
 * The Redis version that this node behaves as. HELLO, INFO and configuration errors show it, and clients and tools choose their features by it.
 * The differential tests and the conformance suites run against that very version.
 */
export const REDIS_VERSION = '8.0.2'

/** The newest server that our replicas can follow, a Valkey version. Sent to the primary (REPLCONF version). */
export const FOLLOWED_VERSION = '9.1.0'

/** Slotscope's own version. */
export const SERVER_VERSION: string = manifest.version

/** What --version prints, in the format that tools parse from redis-server (version()). */
export const VERSION_LINE = `Redis server v=${REDIS_VERSION} sha=00000000:0 malloc=v8 bits=64 build=slotscope-${SERVER_VERSION}`
