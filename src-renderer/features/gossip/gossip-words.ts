import type { NewsKind, PacketType } from '../../../src-main/contract/gossip.ts'
import { formatBytes } from '../../../src-main/shared/format.ts'

/** As cluster.h names them, in the order in which the inspector lists them. They are the same in all languages. */
export const PACKET_NAMES: Readonly<Record<PacketType, string>> = {
  ping: 'PING',
  pong: 'PONG',
  meet: 'MEET',
  fail: 'FAIL',
  'auth-req': 'AUTH_REQUEST',
  'auth-ack': 'AUTH_ACK',
  update: 'UPDATE',
  mfstart: 'MFSTART',
  publish: 'PUBLISH',
  publishshard: 'PUBLISHSHARD',
  module: 'MODULE',
  unknown: '?',
}

/** The names of colours in styles/tokens.css. */
type Tone = 'muted' | 'ok' | 'warn' | 'bad' | 'redirect' | 'ask'

export const PACKET_TONES: Readonly<Record<PacketType, Tone>> = {
  ping: 'muted',
  pong: 'muted',
  meet: 'ok',
  fail: 'bad',
  'auth-req': 'ask',
  'auth-ack': 'ask',
  update: 'warn',
  mfstart: 'ask',
  publish: 'redirect',
  publishshard: 'redirect',
  module: 'redirect',
  unknown: 'bad',
}

export const NEWS_TONES: Readonly<Record<NewsKind, Tone>> = {
  suspected: 'warn',
  failed: 'bad',
  promoted: 'ask',
  follows: 'redirect',
  back: 'ok',
  joined: 'ok',
  forgotten: 'muted',
}

/** A moment on the inspector's clock: `12.345 s`. */
export function formatMoment(atMs: number): string {
  return `${(atMs / 1000).toFixed(3)} s`
}

export function formatRate(bytesPerS: number): string {
  return `${formatBytes(bytesPerS)}/s`
}

/** Three digits at most, and no zeros at the end: `2.5`, `134`, `0.04`. */
export function formatAbout(value: number): string {
  return String(value >= 100 ? Math.round(value) : Number(value.toPrecision(value >= 1 ? 3 : 2)))
}
