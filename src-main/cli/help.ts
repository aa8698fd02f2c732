import { SLOTSCOPE_VERSION } from './version.ts'

/** A subcommand as the overview lists it. */
export interface SubcommandHelp {
  readonly usage: string
  readonly summary: string
}

/** Every subcommand with its one-line help, in the order the overview shows them. */
export const SUBCOMMAND_HELP: ReadonlyMap<string, SubcommandHelp> = new Map([
  [
    'web',
    {
      usage: 'web [--port N] [--host 127.0.0.1] [--open] [--json]',
      summary: 'serve the workbench to a browser on this machine',
    },
  ],
  [
    'node',
    {
      usage: 'node [redis.conf] [--port N --cluster-enabled yes ...]',
      summary: 'run one embedded node, with the arguments of redis-server',
    },
  ],
  [
    'sentinel',
    {
      usage: 'sentinel sentinel.conf [--port N ...]',
      summary: 'watch primaries and replace those that fail, like redis-sentinel',
    },
  ],
  [
    'sandbox',
    {
      usage: 'sandbox up [--masters 3 ...] | run [...] -- COMMAND',
      summary: 'start a whole cluster on this machine',
    },
  ],
  [
    'drill',
    {
      usage: 'drill run NAME|FILE | stopwatch | write-loss | resharding',
      summary: 'rehearse a bad day on a cluster of its own, and measure it',
    },
  ],
  [
    'doctor',
    {
      usage: 'doctor HOST:PORT|FILE|FOLDER|- [--json | --markdown]',
      summary: 'say what is wrong with a deployment, why, and how to fix it',
    },
  ],
  [
    'trib',
    {
      usage: 'trib create|check|info|... [host:port ...]',
      summary: 'create, check and manage a cluster, like redis-trib',
    },
  ],
  [
    'compare',
    {
      usage: 'compare SOURCE TARGET [--counts | --sample N] [--json | --csv]',
      summary: 'list the keys that differ between two deployments, or one and a backup',
    },
  ],
  [
    'sizes',
    {
      usage: 'sizes FILE... [--shards N] [--json | --csv TABLE]',
      summary: 'report the memory of the keys in RDB files, without a server',
    },
  ],
  [
    'cli',
    {
      usage: 'cli [-c] [-h HOST] [-p PORT] [--trace] [command ...]',
      summary: 'work like redis-cli: at a prompt, with one command or from a pipe',
    },
  ],
  [
    'connections',
    {
      usage: 'connections [list|add|test|import|remove|accept]',
      summary: 'manage the saved connections, which other subcommands take as --connection NAME',
    },
  ],
  [
    'slot',
    { usage: 'slot KEY... [-h HOST -p PORT] [--json]', summary: 'show the hash slot, hash tag and owner of keys' },
  ],
  [
    'trace',
    {
      usage: 'trace [-h HOST -p PORT] [--json] [command ...]',
      summary: 'follow the redirects of a command, hop by hop',
    },
  ],
  [
    'proxy',
    {
      usage: 'proxy --port N [--single] HOST:PORT',
      summary: 'let applications reach a cluster through one local port, and report on them',
    },
  ],
  [
    'export',
    {
      usage: 'export compose|redis-conf|systemd|kubernetes [HOST:PORT] --out DIR',
      summary: 'write the files that deploy a cluster of the same shape',
    },
  ],
  [
    'review',
    {
      usage: 'review FILE|FOLDER [--strict] [--json]',
      summary: 'say what the files of a deployment would form, and what is wrong with them',
    },
  ],
  [
    'completion',
    { usage: 'completion bash|zsh|fish', summary: 'print a script that lets Tab complete subcommands and options' },
  ],
])

/** The overview `slotscope --help` prints. */
export function overview(): string {
  const rows = [...SUBCOMMAND_HELP.values()].map((row) => `  slotscope ${row.usage}\n        ${row.summary}`)
  return [
    `slotscope ${SLOTSCOPE_VERSION}: the desktop workbench for Redis Cluster`,
    '',
    'Usage:',
    '  slotscope',
    '        open the workbench; where no window can open, serve it to a browser instead',
    ...rows,
    '',
    '  slotscope help WORD',
    '        explain a subcommand, such as sandbox or reshard; --man prints all of them as a manual page',
    '  slotscope --help | --version',
    '',
    'Exit codes: 0 done, 1 refused or failed, 2 wrong usage.',
    '',
  ].join('\n')
}
