/** Small additions are collected in blocks of at most this size (PROTO_REPLY_CHUNK_BYTES). */
const MAX_GATHERING_BYTES = 16 * 1024
/** A block is at most this fraction of the backlog, so that little is kept beyond the backlog's size (feedReplicationBuffer). */
const BLOCKS_PER_BACKLOG = 16

interface Block {
  /** The position of its first byte. */
  readonly start: number
  /** Larger than `usedBytes` while this is the newest block and still collects additions. */
  readonly bytes: Buffer
  usedBytes: number
  next: Block | undefined
}

/** How far one reader of the stream has come. While it is open, everything it has not read is kept. */
export interface StreamCursor {
  /** Bytes that it has not read yet. */
  readonly unreadBytes: number
  /** The offset of the next byte that it will read. */
  readonly offset: bigint
  /** The next bytes that lie together in memory, at most `limitBytes` of them. Undefined at the end. */
  read(limitBytes: number): Buffer | undefined
  close(): void
}

/**
 * The end of the replication stream, kept once for all readers. Its last `sizeBytes` are the backlog, from which a
 * replica that was away briefly can continue. A slow replica keeps more of the stream in memory until it has read it,
 * and other replicas can then continue from there too (server.repl_buffer_blocks). Offsets count the bytes of the
 * stream from 1, as `master_repl_offset` does.
 */
export class StreamBuffer {
  private limitBytes: number
  private oldest: Block | undefined
  private newest: Block | undefined
  /** The stream's offset at position 0. Positions are plain numbers, which are exact for nine petabytes of stream in one history. */
  private base: bigint
  private end = 0
  private heldBytes = 0
  private readonly cursors = new Set<Cursor>()

  /** `lastOffset` is the offset of the stream so far. The next byte that is appended has the offset after it. */
  constructor(sizeBytes: number, lastOffset: bigint) {
    this.limitBytes = sizeBytes
    this.base = lastOffset
  }

  /** How many bytes can be read back (repl_backlog_histlen). */
  get keptBytes(): number {
    return this.end - this.beginning
  }

  /** The memory that these bytes take (mem_total_replication_buffers). */
  get memoryBytes(): number {
    return this.heldBytes
  }

  /** The offset of the oldest byte that is kept (repl_backlog_first_byte_offset). */
  get firstOffset(): bigint {
    return this.base + BigInt(this.beginning) + 1n
  }

  /** Offset of the last byte. */
  get lastOffset(): bigint {
    return this.base + BigInt(this.end)
  }

  /** Adds bytes to the stream. The caller must not change `chunk` afterwards, because it may be kept without a copy. */
  append(chunk: Buffer): void {
    const rest = this.fillNewest(chunk)
    const blockBytes = Math.max(1, Math.floor(this.limitBytes / BLOCKS_PER_BACKLOG))
    for (let at = 0; at < rest.length; at += blockBytes) this.addBlock(rest.subarray(at, at + blockBytes), blockBytes)
    this.dropPassed()
  }

  /** Raises all offsets. For a buffer that was started before the offset of its first byte was known. */
  shift(by: bigint): void {
    this.base += by
  }

  /** Whether a stream can continue with the byte at `offset`. The byte after the last one is fine too. */
  covers(offset: bigint): boolean {
    return offset >= this.firstOffset && offset <= this.lastOffset + 1n
  }

  /** Starts to read at an offset that is covered. */
  openCursor(offset: bigint): StreamCursor {
    const cursor = new Cursor(this, Number(offset - this.base) - 1)
    this.cursors.add(cursor)
    return cursor
  }

  /** Changes how much is kept for future readers (CONFIG SET repl-backlog-size). The newest bytes stay. */
  resize(sizeBytes: number): void {
    this.limitBytes = sizeBytes
    this.dropPassed()
  }

  /** The position after the last byte; for cursors. */
  get endPosition(): number {
    return this.end
  }

  offsetAt(position: number): bigint {
    return this.base + BigInt(position) + 1n
  }

  /** The block that holds a position, undefined at the end; for cursors. */
  blockAt(position: number): Block | undefined {
    let block = this.oldest
    while (block !== undefined && block.start + block.usedBytes <= position) block = block.next
    return block
  }

  /** Drops the oldest blocks, as far as they exceed the backlog and no cursor needs them. Cursors call this when they have passed a block. */
  dropPassed(): void {
    for (let block = this.oldest; block !== undefined; block = block.next) {
      if (this.keptBytes - block.usedBytes < this.limitBytes || this.isNeeded(block.start + block.usedBytes)) return
      this.heldBytes -= block.bytes.length
      this.oldest = block.next
      if (block.next === undefined) this.newest = undefined
    }
  }

  forget(cursor: Cursor): void {
    if (this.cursors.delete(cursor)) this.dropPassed()
  }

  private get beginning(): number {
    return this.oldest?.start ?? this.end
  }

  private fillNewest(chunk: Buffer): Buffer {
    const block = this.newest
    if (block === undefined || block.usedBytes === block.bytes.length) return chunk
    const taken = Math.min(chunk.length, block.bytes.length - block.usedBytes)
    chunk.copy(block.bytes, block.usedBytes, 0, taken)
    block.usedBytes += taken
    this.end += taken
    return chunk.subarray(taken)
  }

  /** A small piece starts a block with room for more. A large one becomes a block as it is, without a copy. */
  private addBlock(piece: Buffer, blockBytes: number): void {
    const roomBytes = Math.min(MAX_GATHERING_BYTES, blockBytes)
    let bytes = piece
    if (piece.length < roomBytes) {
      bytes = Buffer.allocUnsafeSlow(roomBytes)
      piece.copy(bytes)
    }
    const block: Block = { start: this.end, bytes, usedBytes: piece.length, next: undefined }
    if (this.newest === undefined) this.oldest = block
    else this.newest.next = block
    this.newest = block
    this.end += piece.length
    this.heldBytes += bytes.length
  }

  private isNeeded(end: number): boolean {
    for (const cursor of this.cursors) if (cursor.position < end) return true
    return false
  }
}

class Cursor implements StreamCursor {
  position: number
  private readonly buffer: StreamBuffer
  private block: Block | undefined

  constructor(buffer: StreamBuffer, position: number) {
    this.buffer = buffer
    this.position = position
  }

  get unreadBytes(): number {
    return this.buffer.endPosition - this.position
  }

  get offset(): bigint {
    return this.buffer.offsetAt(this.position)
  }

  read(limitBytes: number): Buffer | undefined {
    if (this.unreadBytes === 0) return undefined
    const block = (this.block ??= this.buffer.blockAt(this.position)!)
    const from = this.position - block.start
    const bytes = block.bytes.subarray(from, Math.min(block.usedBytes, from + limitBytes))
    this.position += bytes.length
    if (bytes.length === 0 || this.position === block.start + block.bytes.length)
      return this.leave(block, bytes, limitBytes)
    return bytes
  }

  close(): void {
    this.buffer.forget(this)
  }

  private leave(block: Block, bytes: Buffer, limitBytes: number): Buffer | undefined {
    // The last block is kept, because the next one is found through it.
    if (block.next !== undefined) this.block = block.next
    this.buffer.dropPassed()
    return bytes.length > 0 ? bytes : this.read(limitBytes)
  }
}
