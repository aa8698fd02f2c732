const BLOCK_CHARS = 4096
const MAX_LINES = 100

/** Cuts a text after line ends where it can, so that the browser needs to lay out only the blocks in sight. Joined, they are the text again. */
export function textBlocks(text: string): string[] {
  const blocks: string[] = []
  for (let start = 0; start < text.length;) {
    const ahead = text.slice(start, start + BLOCK_CHARS)
    const lines = ahead.split('\n', MAX_LINES + 1)
    const isLast = start + ahead.length === text.length && lines.length <= MAX_LINES
    const block = isLast
      ? ahead
      : lines.length > 1
        ? `${lines.slice(0, -1).join('\n')}\n`
        : ahead.replace(/[\ud800-\udbff]$/, '')
    blocks.push(block)
    start += block.length
  }
  return blocks
}
