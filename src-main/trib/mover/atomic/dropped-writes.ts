import { asciiUpper } from '../../../engine/ascii.ts'
import { commandStatsOf, successfulCallsIn } from '../../command-calls.ts'
import type { TribNode } from '../../trib-node.ts'
import { unlessGone } from '../../verify/holders.ts'

/** A migration passes on no MSETEX, and no VADD that changes an element. What they write is deleted with the source's keys, and no count shows that. */
const COMMANDS = ['msetex', 'vadd']

/** Watches a source for commands that an atomic migration may drop. It sees none if this user may not run INFO. */
export class DroppedWrites {
  private readonly source: TribNode
  private readonly before: readonly number[]

  private constructor(source: TribNode, before: readonly number[]) {
    this.source = source
    this.before = before
  }

  /** @throws ConnectFailure */
  static async watch(source: TribNode): Promise<DroppedWrites> {
    return new DroppedWrites(source, await countsAt(source))
  }

  /** The name of one that clients have sent since the watch began. */
  async seen(): Promise<string | undefined> {
    const counts = (await unlessGone(() => countsAt(this.source))) ?? []
    // CONFIG RESETSTAT may have lowered a count.
    const command = COMMANDS[counts.findIndex((count, i) => count > 0 && count !== this.before[i])]
    return command && asciiUpper(command)
  }
}

export function droppedWritesText(source: TribNode, command: string): string {
  return `Clients sent ${command} to ${source.name} while its slots moved, and it does not pass that command on. Those writes may be lost.`
}

async function countsAt(source: TribNode): Promise<number[]> {
  const stats = await commandStatsOf(source)
  return COMMANDS.map((command) => successfulCallsIn(stats?.get(`cmdstat_${command}`)))
}
