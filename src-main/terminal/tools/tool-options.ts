import type { Bytes } from '../../shared/bytes.ts'
import { splitInlineArguments } from '../../shared/quoting/inline.ts'
import { bytesFromText } from '../../shared/text.ts'
import { BadOption, type OptionRow } from '../option-table.ts'

/** If options name several tools, the first of this list runs, as in redis-cli. */
const TOOL_NAMES = [
  'latency-history',
  'latency',
  'latency-dist',
  'replica',
  'functions-rdb',
  'rdb',
  'pipe',
  'bigkeys',
  'memkeys',
  'hotkeys',
  'stat',
  'scan',
  'lru-test',
  'intrinsic-latency',
  'eval',
] as const
export type ToolName = (typeof TOOL_NAMES)[number]

export interface ToolOptions {
  tool: ToolName | undefined
  thisNodeOnly: boolean
  intervalMs: number
  pattern: Bytes | undefined
  scanCount: number | undefined
  memorySamples: number | undefined
  hotKeyCount: number
  lruKeyCount: number
  durationSeconds: number
  /** 0 waits for ever. */
  pipeTimeoutSeconds: number
  rdbFile: string
  scriptFile: string
  /** The argument of SCRIPT DEBUG. */
  debugging: 'yes' | 'sync' | undefined
  /** The words after the options. */
  command: string[]
}

export function defaultToolOptions(): ToolOptions {
  return {
    tool: undefined,
    thisNodeOnly: false,
    intervalMs: 0,
    pattern: undefined,
    scanCount: undefined,
    memorySamples: undefined,
    hotKeyCount: 16,
    lruKeyCount: 0,
    durationSeconds: 0,
    pipeTimeoutSeconds: 30,
    rdbFile: '',
    scriptFile: '',
    debugging: undefined,
    command: [],
  }
}

/** Longer times don't fit into a timer. */
export const LONGEST_SECONDS = 2_000_000

export const TOOL_OPTIONS: readonly OptionRow<ToolOptions>[] = [
  [
    '--this-node',
    'Use only the node that you named, as redis-cli does.',
    (o) => {
      o.thisNodeOnly = true
    },
  ],
  [
    '-i <seconds>',
    'Pause between repetitions, samples or pages of keys, such as 0.1.',
    (o, value) => {
      o.intervalMs = seconds(value, '-i') * 1000
    },
  ],
  ['--scan', 'List all keys.', (o) => choose(o, 'scan')],
  ['--bigkeys', 'Find the keys with the most elements.', (o) => choose(o, 'bigkeys')],
  ['--memkeys', 'Find the keys that take the most memory.', (o) => choose(o, 'memkeys')],
  [
    '--memkeys-samples <n>',
    'The same, measuring n elements of each key (0: all).',
    (o, value) => {
      choose(o, 'memkeys').memorySamples = whole(value, '--memkeys-samples', 0)
    },
  ],
  ['--hotkeys', 'Find the 16 keys that are used most. Needs an LFU maxmemory-policy.', (o) => choose(o, 'hotkeys')],
  [
    '--hotkeys-count <n>',
    'The same for n keys.',
    (o, value) => {
      choose(o, 'hotkeys').hotKeyCount = whole(value, '--hotkeys-count', 1)
    },
  ],
  [
    '--pattern <pattern>',
    'Look only at keys that match.',
    (o, value) => {
      o.pattern = bytesFromText(value)
    },
  ],
  [
    '--quoted-pattern <pattern>',
    'The same, as a quoted string with escapes.',
    (o, value) => {
      o.pattern = unquotedPattern(value)
    },
  ],
  [
    '--count <n>',
    'How many keys one SCAN looks at.',
    (o, value) => {
      o.scanCount = whole(value, '--count', 1)
    },
  ],
  ['--stat', 'Show keys, memory, clients and requests once a second.', (o) => choose(o, 'stat')],
  ['--latency', 'Measure PING: on a terminal until Ctrl-C, else for a second.', (o) => choose(o, 'latency')],
  ['--latency-history', 'The same, starting anew every 15 seconds.', (o) => choose(o, 'latency-history')],
  ['--latency-dist', 'The same as a spectrum in 256 colours.', (o) => choose(o, 'latency-dist')],
  [
    '--intrinsic-latency <seconds>',
    'Measure how long this machine keeps a process waiting.',
    (o, value) => {
      choose(o, 'intrinsic-latency').durationSeconds = whole(value, '--intrinsic-latency', 0)
    },
  ],
  [
    '--lru-test <keys>',
    'Write and read keys named lru:N as a cache does, and count the hits.',
    (o, value) => {
      choose(o, 'lru-test').lruKeyCount = whole(value, '--lru-test', 1)
    },
  ],
  ['--pipe', 'Send the commands on standard input as fast as possible.', (o) => choose(o, 'pipe')],
  [
    '--pipe-timeout <seconds>',
    'How long --pipe waits for a reply or a failover (default: 30; 0: for ever).',
    (o, value) => {
      o.pipeTimeoutSeconds = Math.min(whole(value, '--pipe-timeout', 0), LONGEST_SECONDS)
    },
  ],
  [
    '--rdb <file>',
    'Save a snapshot; those of other shards go beside it. "-" is standard output.',
    (o, value) => {
      choose(o, 'rdb').rdbFile = value
    },
  ],
  [
    '--functions-rdb <file>',
    'Save the functions of one node, without keys.',
    (o, value) => {
      choose(o, 'functions-rdb').rdbFile = value
    },
  ],
  ['--replica, --slave', 'Show what one node sends to its replicas.', (o) => choose(o, 'replica')],
  [
    '--eval <file>',
    'Run a Lua script. Keys follow, then " , " and arguments.',
    (o, value) => {
      choose(o, 'eval').scriptFile = value
    },
  ],
  [
    '--ldb',
    "Run it in the server's debugger, and take its changes back.",
    (o) => {
      o.debugging ??= 'yes'
    },
  ],
  [
    '--ldb-sync-mode',
    'The same, but the server waits meanwhile and keeps the changes.',
    (o) => {
      o.debugging = 'sync'
    },
  ],
]

function choose(options: ToolOptions, tool: ToolName): ToolOptions {
  options.tool = TOOL_NAMES.find((name) => name === tool || name === options.tool)
  return options
}

function whole(value: string, option: string, least: number): number {
  if (!/^\d{1,15}$/.test(value) || Number(value) < least)
    throw new BadOption(`Invalid value '${value}' for ${option}: give a whole number from ${least} on`)
  return Number(value)
}

function seconds(value: string, option: string): number {
  if (!/^(\d+\.?\d*|\.\d+)(e-?\d+)?$/i.test(value))
    throw new BadOption(`Invalid value '${value}' for ${option}: give seconds, such as 2 or 0.1`)
  return Math.min(Number(value), LONGEST_SECONDS)
}

function unquotedPattern(value: string): Bytes {
  const words = splitInlineArguments(bytesFromText(value))
  if (words?.length !== 1) throw new BadOption('Invalid quoted string specified for --quoted-pattern.')
  return words[0]!
}
