/** A fenced block of a page. */
interface Block {
  readonly language: string
  readonly text: string
}

/**
 * What a guide asks of its reader, with the lines of output that it promises:
 * - `run`: an `sh` block, and the `text` block after it. A comment in it may say "runs until Ctrl-C", "repeat until" or "exits with 1".
 * - `save`: a `js` block, whose first line names its file.
 * - `interrupt`: a `text` block by itself, which is what the running command prints at Ctrl-C.
 */
export interface Step {
  readonly kind: 'run' | 'save' | 'interrupt'
  readonly text: string
  readonly promised: readonly string[]
}

export function stepsOf(page: string): Step[] {
  const blocks: Block[] = [...page.matchAll(/^```(\w*)\n(.*?)\n```$/gms)].map(([, language, text]) => ({
    language,
    text,
  }))
  return blocks.flatMap(({ language, text }, at): Step[] => {
    const next = blocks[at + 1]
    if (language === 'sh')
      return [{ kind: 'run', text, promised: next?.language === 'text' ? next.text.split('\n') : [] }]
    if (language === 'js') return [{ kind: 'save', text, promised: [] }]
    if (language !== 'text') throw new Error(`No test runs a block of "${language}": ${text}`)
    return blocks[at - 1]?.language === 'sh' ? [] : [{ kind: 'interrupt', text: '', promised: text.split('\n') }]
  })
}

/** The promised lines that are no whole line of the output. `…` stands for any text. */
export function missingLines(promised: readonly string[], output: string): string[] {
  return promised.filter((line) => {
    const parts = line.split('…').map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'))
    return !new RegExp(`^${parts.join('.*')} *$`, 'm').test(output)
  })
}
