import { asciiTrim, asciiUpper } from '../shared/ascii.ts'
import { SUBCOMMAND_WORDS } from '../trib/command-line/help.ts'
import type { CommandDoc, CommandDocs } from './command-docs.ts'

/*
 * Our own words begin with a colon, which redis-cli refuses, so they hide no command of a server. `trib` is the one
 * exception.
 */

/** Matches our own words that come before a whole command. */
export const BEFORE_COMMAND = /^:(?:masters|replicas|all)[ \t-\r]+(?=[^ \t-\r]|$)/i

const GROUP = 'slotscope'

function word(name: string, params: string, summary: string): CommandDoc {
  return { words: asciiUpper(name).split(' '), name, params, summary, since: undefined, group: GROUP }
}

const PROMPT_WORDS: readonly CommandDoc[] = [
  word(':masters', 'command [arg ...]', 'Sends a command to all primaries and shows the answers side by side'),
  word(':replicas', 'command [arg ...]', 'Sends a command to all replicas and shows the answers side by side'),
  word(':all', 'command [arg ...]', 'Sends a command to all nodes and shows the answers side by side'),
  word(':set format', 'redis-cli|json|quoted-json|raw|csv|table', 'How replies are shown from now on'),
  word(':set target', 'node|masters|replicas|all', 'Where commands go from now on'),
  word(':set hints', '', 'Shows hints while typing'),
  word(':set nohints', '', 'Shows no hints'),
  word('--scan', '[--pattern pattern] [--this-node]', 'Lists the keys of all primaries'),
  word('--bigkeys', '[--pattern pattern] [--this-node]', 'Finds the keys with the most elements'),
  word('--memkeys', '[--pattern pattern] [--this-node]', 'Finds the keys that take the most memory'),
  word('--hotkeys', '[--pattern pattern] [--this-node]', 'Finds the keys that are used most'),
  word('--stat', '[-i seconds] [--this-node]', 'Shows keys, memory, clients and requests once a second'),
  word('--latency', '[--this-node]', 'Measures how long PING takes'),
  word('--pipe', '< file', 'Sends the commands of a file, each to the owner of its slot'),
  word('--rdb', 'file.rdb [--this-node]', 'Saves a snapshot of each primary'),
  word('--eval', 'file.lua [key ...] [, arg ...]', 'Runs a Lua script where its keys are'),
]

/** Adds the words of our own prompt after the server's commands, for hints and completion. */
export function withOwnWords(docs: CommandDocs): CommandDocs {
  const trib = SUBCOMMAND_WORDS.map(({ name, operands, summary }) =>
    word(`trib ${name}`, asciiTrim(`[options] ${operands.replace(/^host:port\b/, '[host:port]')}`), summary),
  )
  return { commands: [...docs.commands, ...PROMPT_WORDS, ...trib], groups: [...docs.groups, GROUP] }
}
