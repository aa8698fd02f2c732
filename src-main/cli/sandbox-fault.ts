import { InvalidArgumentError, Option } from 'commander'
import type { Command } from 'commander'
import { controlSandbox, NODE_ACTIONS, runningSandbox } from '../sandbox/control.ts'
import { nodesIn } from '../sandbox/data-folder.ts'
import { FAULT_AMOUNTS, FAULT_KINDS } from '../sandbox/faults/fault-check.ts'
import type { Fault, FaultKind } from '../sandbox/faults/fault-data.ts'
import { standingInWords } from '../sandbox/faults/fault-words.ts'
import { findNode } from '../sandbox/node-board.ts'
import type { CliIo } from './io.ts'
import { refusing } from './sandbox-refusals.ts'
import { wholeNumber } from './whole-number.ts'

interface FaultOptions {
  readonly from?: string
  readonly oneWay?: boolean
  readonly delay?: number
  readonly loss?: number
  readonly by?: number
}

const LINK_FAULTS: readonly FaultKind[] = ['cut', 'slow', 'lossy']
/** Each option with the faults that take it, and whether they can't do without. */
const OPTIONS = [
  { key: 'from', flag: '--from', kinds: [...LINK_FAULTS, 'heal'], isNeeded: false },
  { key: 'oneWay', flag: '--one-way', kinds: LINK_FAULTS, isNeeded: false },
  { key: 'delay', flag: '--delay', kinds: ['slow'], isNeeded: true },
  { key: 'loss', flag: '--loss', kinds: ['lossy'], isNeeded: true },
  { key: 'by', flag: '--by', kinds: ['clock-jump'], isNeeded: true },
] as const

/** Adds `sandbox fault`. `done` gets its exit code. */
export function addFault(program: Command, io: CliIo, done: (exitCode: number) => void): void {
  const { slow, lossy } = FAULT_AMOUNTS
  program
    .command('fault <name> <fault> [nodes...]')
    .description(`cause a fault in a running sandbox: ${FAULT_KINDS.join(', ')}; nodes are given by their ports or ids`)
    .option('--from <nodes>', 'for links: the nodes at the other end, with commas between them (default: all others)')
    .option('--one-way', 'for links: only what the named nodes send')
    .addOption(
      new Option('--delay <ms>', 'for slow: how long each packet is under way').argParser(
        wholeNumber(slow.least, slow.most),
      ),
    )
    .addOption(
      new Option('--loss <percent>', 'for lossy: how many packets must be sent again').argParser(
        wholeNumber(lossy.least, lossy.most),
      ),
    )
    .addOption(new Option('--by <ms>', 'for clock-jump: how far ahead, or back if negative').argParser(signedNumber))
    .action(async (name: string, word: string, nodes: string[], options: FaultOptions) => {
      const kind = FAULT_KINDS.find((known) => known === word)
      const mistake = mistakeIn(kind, nodes, options)
      if (mistake !== undefined) io.stderr.write(`slotscope sandbox: ${mistake}\n`)
      done(mistake === undefined ? await refusing(io, () => inject(name, kind!, apart(nodes), options, io)) : 2)
    })
}

function mistakeIn(kind: FaultKind | undefined, nodes: readonly string[], options: FaultOptions): string | undefined {
  const needsNodes = kind !== 'heal' || options.from !== undefined
  if (kind === undefined || (needsNodes && nodes.length === 0))
    return `fault needs the name of a sandbox, one of ${FAULT_KINDS.join(', ')}, and a node's port or id`
  for (const { key, flag, kinds, isNeeded } of OPTIONS) {
    const takesIt = kinds.some((each) => each === kind)
    if (!takesIt && options[key] !== undefined) return `${kind} takes no ${flag}`
    if (takesIt && isNeeded && options[key] === undefined) return `${kind} needs ${flag}`
  }
  return undefined
}

async function inject(
  name: string,
  kind: FaultKind,
  nodes: readonly string[],
  options: FaultOptions,
  io: CliIo,
): Promise<void> {
  // A sandbox that an older version runs knows these requests, too.
  const verb = NODE_ACTIONS.find((action) => action === kind)
  if (verb !== undefined && nodes.length === 1) return void (await controlSandbox(name, { verb, node: nodes[0] }))
  const known = nodesIn(runningSandbox(name))
  const portsOf = (names: readonly string[]): number[] | undefined =>
    names.length === 0 ? undefined : names.map((words) => findNode(known, words).port)
  const { from, oneWay, delay: delayMs, loss: lossPercent, by: byMs } = options
  const fault = {
    kind,
    ports: portsOf(nodes),
    others: from === undefined ? undefined : (portsOf(apart([from])) ?? []),
    oneWay,
    delayMs,
    lossPercent,
    byMs,
  } as Fault
  await controlSandbox(name, { verb: 'fault', fault })
  const { faults } = runningSandbox(name)
  if (verb === undefined && kind !== 'restart-empty' && faults !== undefined)
    io.stdout.write(`${standingInWords(faults).join('\n')}\n`)
}

function apart(lists: readonly string[]): string[] {
  return lists.flatMap((list) => list.split(/[, ]+/)).filter((word) => word !== '')
}

function signedNumber(text: string): number {
  if (/^[-+]?\d+$/.test(text)) return Number(text)
  throw new InvalidArgumentError('A whole number of milliseconds is needed.')
}
