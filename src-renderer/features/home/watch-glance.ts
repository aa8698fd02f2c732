import type { Glance } from '../../../src-main/contract/metrics.ts'
import type { Bridge } from '../../bridge.ts'

const EVERY_MS = 2000

/**
 * Asks for a connection's figures again and again, one call at a time and not while the page is hidden.
 * @param take gets undefined when they are no longer known
 * @returns what ends it
 */
export function watchGlance(
  bridge: Bridge,
  connectionId: string,
  take: (glance: Glance | undefined) => void,
): () => void {
  let isOver = false
  let timer: ReturnType<typeof setTimeout> | undefined
  async function ask(): Promise<void> {
    const result = document.hidden ? undefined : await bridge.call('figures.glance', { connectionId })
    if (isOver) return
    take(result?.ok ? result.value : undefined)
    timer = setTimeout(() => void ask(), EVERY_MS)
  }
  timer = setTimeout(() => void ask())
  return () => {
    isOver = true
    clearTimeout(timer)
    take(undefined)
  }
}
