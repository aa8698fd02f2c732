import type { CallAnswers } from '../../../src-main/contract/contract.ts'
import type { Line } from '../../../src-main/contract/listening.ts'
import type { BridgePage } from '../services/bridge-page.ts'
import { until } from '../../tools/support/until.ts'

/** Fetches lines batch by batch, as the page does. */
export class LineReader<N extends 'pubsub.read' | 'monitor.read'> {
  readonly lines: Line[] = []
  droppedCount = 0
  readonly #read: () => Promise<NonNullable<CallAnswers[N]>>

  constructor(page: BridgePage, call: N, connectionId: string) {
    let place: { listId?: string; afterId: number } = { afterId: 0 }
    this.#read = async () => {
      const news = (await page.value<'pubsub.read' | 'monitor.read'>(call, {
        connectionId,
        ...place,
        isPaused: false,
      }))!
      place = { listId: news.listId, afterId: news.lastId }
      this.lines.push(...news.lines)
      this.droppedCount += news.droppedCount
      return news as NonNullable<CallAnswers[N]>
    }
  }

  get texts(): string[] {
    return this.lines.flatMap((line) => (line.kind === 'heard' ? [line.text] : []))
  }

  until(what: string, holds: (news: NonNullable<CallAnswers[N]>) => boolean): Promise<NonNullable<CallAnswers[N]>> {
    return until(what, async () => {
      const news = await this.#read()
      return holds(news) && news
    })
  }

  untilHeard(text: string): Promise<NonNullable<CallAnswers[N]>> {
    return this.until(`${text} is heard`, () => this.texts.includes(text))
  }
}
