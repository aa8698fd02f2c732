import type { Bytes } from '../../shared/bytes.ts'
import { quoted } from '../../shared/quoting/quoted.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { surveyKeys } from './key-survey.ts'
import { type ToolRun, unlessError } from './tool.ts'

/** --hotkeys */
export async function hotKeys(run: ToolRun): Promise<number> {
  const { hotKeyCount } = run.options
  const hottest: { name: Bytes; counter: number }[] = []
  await surveyKeys(run, 'hot keys', async ({ keys, ask }, lead) => {
    const replies = await ask(keys.map((key) => ['OBJECT', 'FREQ', key]))
    for (const [index, reply] of replies.entries()) {
      const name = quoted(keys[index]!)
      const counter = Number(replyBytes(unlessError(reply, 'Error')) ?? 0)
      if (reply.type !== 'integer') run.problem(`Warning: OBJECT freq on '${name}' failed (may have been deleted)\n`)
      const place = hottest.findLastIndex((other) => other.counter >= counter) + 1
      if (counter === 0 || place >= hotKeyCount) continue
      hottest.splice(place, 0, { name, counter })
      hottest.splice(hotKeyCount)
      run.print(`${lead}Hot key '${name}' found so far with counter ${counter}\n`)
    }
    return keys.length
  })
  for (const { name, counter } of hottest) run.print(`hot key found with counter: ${counter}\tkeyname: ${name}\n`)
  return 0
}
