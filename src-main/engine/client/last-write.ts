import type { Client } from './client.ts'

interface WriteDestinations {
  readonly replication: { readonly offset: bigint }
  readonly appendOnlyFile: { syncMark(): (() => boolean) | undefined }
}

/** Notes how far the stream and the append-only file have come with a client's write. WAIT and WAITAOF wait for that (c->woff). */
export function noteWrite(client: Client, { replication, appendOnlyFile }: WriteDestinations): void {
  client.writeOffset = replication.offset
  client.isWriteOnDisk = appendOnlyFile.syncMark()
}
