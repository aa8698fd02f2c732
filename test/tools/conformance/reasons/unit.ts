import type { Reasons } from './reason.ts'

const NO_FORK = 'waits for total_forks to rise: a node writes its files without forking'
const NO_OOM_SCORE =
  'reads the process’s OOM score: a node accepts oom-score-adj, and says in its log that it has no effect'
const ONLY_LOOPBACK =
  'expects a server without a bind line to listen on all addresses: a node then listens on loopback only'

const ALWAYS_DEL =
  'wants UNLINK in the replication stream: a node accepts lazyfree-lazy-server-del, but always sends DEL'
const WHOLE_HASH =
  'wants a read to remove only the expired field that it names: here it removes all expired fields of the hash'
const ONLY_FOR_MODULES = 'compares the secret with which modules log in at other nodes: a node has no modules'

export const unitReasons: Reasons = {
  'integration/redis-cli': [
    {
      check: 'Test command-line hinting - latest server',
      why: 'wants the hint of SET without IFEQ, which a node has from Valkey',
    },
  ],
  'unit/cluster/internal-secret': [
    { check: 'Test internal secret sync', why: ONLY_FOR_MODULES, isSkipped: true },
    {
      check: 'Join a node to the cluster and make sure it gets the same secret',
      why: ONLY_FOR_MODULES,
      isSkipped: true,
    },
    {
      check: 'Join another cluster, make sure clusters sync on the internal secret',
      why: ONLY_FOR_MODULES,
      isSkipped: true,
    },
  ],
  'unit/cluster/links': [
    {
      check: 'Link memory increases with publishes',
      why: 'wants messages to wait in the link until a transaction ends: here they go to the socket at once',
    },
  ],
  'unit/dump': [{ check: 'with REPLACE will propagate it as DEL or UNLINK', why: ALWAYS_DEL }],
  'unit/type/set': [{ check: 'code path #1 propagate as DEL or UNLINK', why: ALWAYS_DEL }],
  'unit/type/list': [
    {
      check: 'BLPOP/BLMOVE should increase dirty',
      why: 'wants a move to count as one change: here each of the two lists counts',
    },
  ],
  'unit/info-keysizes': [
    { check: 'Test Hash field lazy expiration', why: WHOLE_HASH },
    { check: 'Test HASH (hashtable)', why: 'comes after that check, which has left active expiry off' },
  ],
  'unit/keyspace': [
    {
      check: 'Regression for pattern matching very long nested loops',
      why: 'wants a pattern of 50,000 stars to match nothing, because Redis gives up on it: here it matches the key that it describes',
    },
  ],
  'unit/sort': [
    {
      check: 'SORT STORE quicklist with the right options',
      why: 'asks DEBUG OBJECT about the nodes of a quicklist: a list has none here',
    },
  ],
  'unit/functions': [
    {
      check: 'async function flush rebuilds Lua VM',
      why: 'counts the libraries that another thread frees: here the garbage collector frees the whole machine',
    },
  ],
  'unit/scripting': [
    {
      check: 'Verify Lua performs GC correctly after script loading',
      why: 'allows 14.5 MB for 50,000 libraries, which take 16.8 MB here',
    },
  ],
  'unit/latency-monitor': [
    {
      check: 'LATENCY of expire events are correctly collected',
      why: 'wants the expiry of a set of a million members to take 20 ms: here it takes none, because the garbage collector frees the members later, in pieces',
    },
  ],
  'unit/type/string': [
    {
      check: 'trim on SET with big value',
      why: 'is asked where mem_allocator is jemalloc, and here it is V8',
      isUnasked: true,
    },
  ],
  'unit/other': [
    {
      check: "Don't rehash if redis has child process",
      why: 'looks into the hash tables with DEBUG HTSTATS: here they are V8’s',
    },
    {
      check: 'Process title set as expected',
      why: 'reads the process’s title: a node accepts proc-title-template, and says in its log that it has no effect',
    },
  ],
  'unit/multi': [
    { check: 'MULTI with BGREWRITEAOF', why: NO_FORK },
    { check: 'MULTI with config set appendonly', why: `looks for a line of redis-server’s log, and ${NO_FORK}` },
  ],
  'unit/introspection': [{ check: 'cannot modify protected configuration - local', why: ONLY_LOOPBACK }],
  'unit/networking': [
    { check: 'Default bind address configuration handling', why: ONLY_LOOPBACK },
    { check: 'Protected mode works as expected', why: ONLY_LOOPBACK },
  ],
  'unit/oom-score-adj': [
    { check: 'CONFIG SET oom-score-adj works as expected', why: NO_OOM_SCORE },
    { check: 'CONFIG SET oom score restored on disable', why: NO_OOM_SCORE },
    { check: 'CONFIG SET oom score relative and absolute', why: NO_OOM_SCORE },
  ],
  'unit/replybufsize': [
    {
      check: 'verify reply buffer limits',
      why: 'watches a reply buffer of a fixed size shrink and grow: replies are written into strings here, and nothing is set aside for an idle client',
    },
  ],
}
