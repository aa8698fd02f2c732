import { type KeyPage, KeyWalk } from './key-walk.ts'
import { type ToolRun, twoPlaces } from './tool.ts'

const PAGE_KEYS = 10
const PAGES_PER_PAUSE = 100
const TELL_EVERY_KEYS = 1_000_000

export function percentText(part: number, whole: number): string {
  return `${twoPlaces(whole === 0 ? 0 : (100 * part) / whole).padStart(5, '0')}%`
}

/**
 * What --bigkeys, --memkeys and --hotkeys share: the heading, the walk over all keys, and the start of the summary.
 * @param sample looks at a page and returns how many of its keys count. `lead` begins each line that it prints
 * @returns the number of keys that counted
 */
export async function surveyKeys(
  run: ToolRun,
  sought: string,
  sample: (page: KeyPage, lead: string) => Promise<number>,
): Promise<number> {
  const walk = await KeyWalk.open(run)
  run.print(
    `\n# Scanning the entire keyspace to find ${sought} as well as\n# average sizes per key type.  You can use -i 0.1 to sleep 0.1 sec\n# per 100 SCAN commands (not usually needed).\n\n`,
  )
  let sampled = 0
  let tellAt = TELL_EVERY_KEYS
  let lead = ''
  for await (const page of walk.pages(PAGE_KEYS, PAGES_PER_PAUSE)) {
    lead = `[${percentText(sampled, walk.keyCount)}] `
    sampled += await sample(page, lead)
    for (; tellAt <= sampled; tellAt += TELL_EVERY_KEYS) run.print(`${lead}Sampled ${tellAt} keys so far\n`)
  }
  run.print(`\n-------- summary -------\n\n${run.signal.aborted ? lead : ''}Sampled ${sampled} keys in the keyspace!\n`)
  return sampled
}
