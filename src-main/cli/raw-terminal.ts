import { StringDecoder } from 'node:string_decoder'
import type { CliIo } from './io.ts'

const DEFAULT_COLUMNS = 80

/** Switches to raw mode and adds the listeners. The function it returns undoes both, so that the shell gets its terminal back unchanged. */
export function attach(io: CliIo, onData: (data: string) => void, onResize: () => void): () => void {
  const decoder = new StringDecoder('utf8')
  const onChunk = (chunk: Buffer): void => onData(decoder.write(chunk))
  setRawMode(io, true)
  io.stdin.on('data', onChunk)
  // `release` pauses stdin, and adding a listener alone does not resume it.
  io.stdin.resume()
  io.stdout.on('resize', onResize)
  return () => {
    io.stdin.off('data', onChunk)
    io.stdout.off('resize', onResize)
    io.stdin.pause()
    setRawMode(io, false)
  }
}

function setRawMode(io: CliIo, raw: boolean): void {
  if (io.stdin.isTTY === true && 'setRawMode' in io.stdin && typeof io.stdin.setRawMode === 'function')
    io.stdin.setRawMode(raw)
}

export function columnsOf(io: CliIo): number {
  // A terminal of unknown size reports 0.
  return io.stdout.columns || DEFAULT_COLUMNS
}
