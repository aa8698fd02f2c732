import { describe, expect, it } from 'vitest'
import {
  classifyError,
  isOutage,
  isRedirect,
  isTransient,
  isUnavailable,
} from '../../../src-main/client/classify-error.ts'
import { nextHop } from '../../../src-main/client/next-hop.ts'

const POLICIES = { redirect: isRedirect, outage: isOutage, unavailable: isUnavailable, transient: isTransient }
const OUTAGE = ['outage', 'unavailable', 'transient']
const asked = { host: 'asked.test' }

describe('error replies', () => {
  it.each([
    ['MOVED 3999 127.0.0.1:6381', 'moved', ['redirect', 'transient']],
    ['ASK 3999 127.0.0.1:6381', 'ask', ['redirect', 'transient']],
    ['TRYAGAIN Multiple keys request during rehashing of slot', 'tryagain', OUTAGE],
    ['CLUSTERDOWN The cluster is down', 'clusterdown', OUTAGE],
    ['LOADING Redis is loading the dataset in memory', 'loading', OUTAGE],
    ["MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.", 'masterdown', OUTAGE],
    ['UNBLOCKED force unblock from blocking operation, instance state changed', 'unblocked', OUTAGE],
    ['BUSY Redis is busy running a script.', 'busy', ['unavailable', 'transient']],
    ['ERR max number of clients reached', 'maxclients', ['unavailable', 'transient']],
    ["READONLY You can't write against a read only replica.", 'readonly', ['transient']],
    ["CROSSSLOT Keys in request don't hash to the same slot", 'crossslot', []],
    ['UNBLOCKED client unblocked via CLIENT UNBLOCK', 'other', []],
    ['BUSYKEY Target key name already exists.', 'other', []],
    ['BUSYGROUP Consumer Group name already exists', 'other', []],
    ['ERR the script said MOVED 1 a:1', 'other', []],
    ['OOM command not allowed when used memory > maxmemory.', 'other', []],
    ['NOPERM this user has no permissions', 'other', []],
  ])('%s is %s, and counts as %j', (message, kind, policies) => {
    expect(classifyError(message)).toBe(kind)
    expect(Object.entries(POLICIES).flatMap(([name, holds]) => (holds(message) ? [name] : []))).toEqual(policies)
  })
})

describe('the next hop', () => {
  it.each([
    ['MOVED 5 other.test:7001', { kind: 'moved', slot: 5, to: { host: 'other.test', port: 7001 } }],
    ['ASK 5 :7001', { kind: 'ask', slot: 5, to: { host: 'asked.test', port: 7001 } }],
    ['MOVED 16384 other.test:7001', undefined],
    ['CLUSTERDOWN Hash slot not served', { kind: 'retry' }],
    ['BUSY Redis is busy running a script.', undefined],
    ['WRONGTYPE Operation against a key holding the wrong kind of value', undefined],
  ])('of a command after %s', (error, next) => {
    expect(nextHop(error, asked)).toEqual(next)
  })

  it.each([
    ['MOVED 5 other.test:7001', 'moved'],
    ['MOVED 6 other.test:7001', undefined],
    ['LOADING Valkey is loading the dataset in memory', 'retry'],
    ['TRYAGAIN Multiple keys request during rehashing of slot', 'retry'],
    ['TRYAGAIN the lock is taken', undefined],
    ['MASTERDOWN Link with MASTER is down', undefined],
    ['CLUSTERDOWN The cluster is down script: 12ab, on @user_script:1.', undefined],
  ])('of a script in slot 5 after %s', (error, kind) => {
    expect(nextHop(error, { ...asked, script: { slot: 5 } })?.kind).toBe(kind)
  })
})
