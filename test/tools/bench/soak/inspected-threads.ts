import { openJsonSocket, Requests } from './json-socket.ts'

const COUNT_REJECTIONS =
  "globalThis.unhandledCount = 0; process.on('unhandledRejection', (reason) => { globalThis.unhandledCount++; console.error('unhandled:', reason) })"

/** All threads of a Node process that runs with --inspect. */
export class InspectedThreads {
  readonly #threads = new Map<string, Requests>()
  #close = (): void => undefined

  /** Counts unhandled rejections in each thread from now on. */
  static async attach(url: string): Promise<InspectedThreads> {
    const inspected = new InspectedThreads()
    const { requests: main, close } = await openJsonSocket(url, {}, ({ method, params }) =>
      inspected.#follow(String(method), params as never),
    )
    inspected.#close = close
    inspected.#add('main', main)
    await main.ask({ method: 'NodeWorker.enable', params: { waitForDebuggerOnStart: false } })
    return inspected
  }

  /** The heap that each thread uses after collecting its garbage, the main thread's first. */
  async heapsBytes(): Promise<number[]> {
    const sizes: number[] = []
    for (const thread of this.#threads.values()) {
      await thread.ask({ method: 'HeapProfiler.collectGarbage' })
      sizes.push(((await thread.ask({ method: 'Runtime.getHeapUsage' }))['result'] as { usedSize: number }).usedSize)
    }
    return sizes
  }

  async unhandledCount(): Promise<number> {
    const counts = await Promise.all(
      [...this.#threads.keys()].map((name) => this.evaluate('globalThis.unhandledCount', name)),
    )
    return counts.reduce((sum, count) => sum + count, 0)
  }

  async evaluate(expression: string, name = 'main'): Promise<number> {
    const answer = await this.#threads.get(name)!.ask({ method: 'Runtime.evaluate', params: { expression } })
    return Number((answer['result'] as { result: { value: unknown } }).result.value)
  }

  close(): void {
    this.#close()
  }

  #add(name: string, thread: Requests): void {
    this.#threads.set(name, thread)
    void thread.ask({ method: 'Runtime.evaluate', params: { expression: COUNT_REJECTIONS } })
  }

  #follow(method: string, { sessionId, message }: { sessionId: string; message: string }): void {
    const sendToWorker = (text: string): void =>
      void this.#threads
        .get('main')!
        .ask({ method: 'NodeWorker.sendMessageToWorker', params: { sessionId, message: text } })
    if (method === 'NodeWorker.attachedToWorker') this.#add(sessionId, new Requests(sendToWorker))
    if (method === 'NodeWorker.receivedMessageFromWorker') this.#threads.get(sessionId)?.take(message)
    if (method === 'NodeWorker.detachedFromWorker') this.#threads.delete(sessionId)
  }
}
