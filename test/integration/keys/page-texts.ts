import type { BridgePage } from '../services/bridge-page.ts'

const PIECE_BYTES = 500_000

export async function sendText(page: BridgePage, text: string | Buffer) {
  const bytes = Buffer.from(text)
  let transferId: string | undefined
  for (let at = 0; at === 0 || at < bytes.length; at += PIECE_BYTES)
    transferId = await page.value('values.send', { transferId, base64: bytes.toString('base64', at, at + PIECE_BYTES) })
  return { transferId: transferId!, sizeBytes: bytes.length }
}

export async function receiveText(page: BridgePage, { transferId, sizeBytes }): Promise<string> {
  let bytes = Buffer.alloc(0)
  while (bytes.length < sizeBytes) {
    const piece = await page.value('values.receive', { transferId, startByte: bytes.length })
    bytes = Buffer.concat([bytes, Buffer.from(piece, 'base64')])
  }
  return bytes.toString()
}
