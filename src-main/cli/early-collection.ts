import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/**
 * A function that collects garbage if memory has grown by `stepBytes` since it last did. V8 would let the heap grow to several times what is
 * in use, and buffers by 64 MB more, which a process with a memory budget can't afford.
 */
export function earlyCollection(stepBytes: number): () => void {
  setFlagsFromString('--expose-gc')
  setFlagsFromString('--heap-growing-percent=20')
  const collect = runInNewContext('gc') as () => void
  let leastBytes = usedBytes()
  return () => {
    const nowBytes = usedBytes()
    leastBytes = Math.min(leastBytes, nowBytes)
    if (nowBytes - leastBytes < stepBytes) return
    collect()
    leastBytes = usedBytes()
  }
}

function usedBytes(): number {
  const { used_heap_size: heapBytes, external_memory: bufferBytes } = getHeapStatistics()
  return heapBytes + bufferBytes
}
