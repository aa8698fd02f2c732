import type { Reasons } from './reason.ts'

const NO_FORK = 'waits for total_forks to rise: a node writes its files without forking'
const NO_OOM_SCORE =
  'reads the process’s OOM score: a node accepts oom-score-adj, and says in its log that it has no effect'
const ONLY_LOOPBACK =
  'expects a server without a bind line to listen on all addresses: a node then listens on loopback only'

export const unitReasons: Reasons = {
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
