import { ConnectFailure } from '../../client/connect-failure.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { bytesFromText } from '../../shared/text.ts'
import { SentinelLink } from '../sentinel-link.ts'
import type { TerminalLink } from '../terminal-link.ts'
import { runTool } from './run-tool.ts'
import type { ToolConsole } from './tool.ts'
import type { ToolName, ToolOptions } from './tool-options.ts'

/** Runs a tool where a link leads. Behind sentinels, it tells if what --pipe wrote may not last. @returns the exit code */
export async function runToolAt(
  link: TerminalLink,
  db: number,
  { tool, options, console }: { tool: ToolName; options: Readonly<ToolOptions>; console: ToolConsole },
): Promise<number> {
  const { address } = link
  const code = await runTool(tool, options, { ...link.access, db }, console)
  const doubt = tool === 'pipe' && link instanceof SentinelLink ? await doubtAboutWrites(link, address) : undefined
  if (doubt !== undefined) console.problem(bytesFromText(`${doubt}\n`))
  return doubt === undefined ? code : code || 1
}

async function doubtAboutWrites(link: SentinelLink, primary: NodeAddress): Promise<string | undefined> {
  try {
    return (await link.staysPrimary(primary))
      ? undefined
      : `The sentinels are replacing ${formatAddress(primary)}, or have replaced it, so the writes that it took may be lost. Check the new primary.`
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    return `It could not be checked that ${formatAddress(primary)} is still the primary. ${error.message}`
  }
}
