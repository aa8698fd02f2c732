import type { SeenPacket } from '../engine/bus/bus-report.ts'
import { readU16 } from '../engine/bus/big-endian.ts'
import { decodeMessage } from '../engine/bus/decode.ts'
import {
  AT,
  HEADER_SIZE_BYTES,
  NODE_ID_SIZE_BYTES,
  PROTOCOL_VERSION,
  SIGNATURE,
  SLOT_BITMAP_SIZE_BYTES,
} from '../engine/bus/layout.ts'
import {
  type BusMessage,
  type GossipEntry,
  MFLAG_EXT_DATA,
  MFLAG_FORCEACK,
  MFLAG_PAUSED,
  type PingExtensions,
} from '../engine/bus/message.ts'
import type { Bytes } from '../shared/bytes.ts'
import { FLAG_FAIL, FLAG_PFAIL, flagNames } from '../engine/cluster/flags.ts'
import { hasSlot } from '../engine/cluster/slot-bitmap.ts'
import { ownedRanges, rangeText } from '../engine/cluster/slot-ranges.ts'
import { SLOT_COUNT } from '../shared/key-slot.ts'
import { textFromBytes } from '../shared/text.ts'
import type { FieldName, GossipLine, PacketDetails, PacketField, PacketRow } from './gossip-data.ts'

/** How the inspector calls the node with this id. */
export type NameOf = (nodeId: string) => string

const MAX_RANGES = 24
const MESSAGE_FLAGS = [
  [MFLAG_PAUSED, 'PAUSED'],
  [MFLAG_FORCEACK, 'FORCEACK'],
  [MFLAG_EXT_DATA, 'EXT_DATA'],
] as const

/** A packet in one line. */
export function packetRow(packet: SeenPacket, packetId: number, nameOf: NameOf): PacketRow {
  const { atMs, type, sizeBytes, receiverId } = packet
  const decoded = decodeMessage(packet.bytes)
  const row = { packetId, atMs, type, sizeBytes, to: nameOf(receiverId) }
  return decoded.ok
    ? { ...row, from: nameOf(decoded.message.header.sender), ...gistOf(decoded.message, nameOf) }
    : { ...row, from: undefined }
}

/** Every field of a packet, read by the nodes' own decoder. */
export function packetDetails(packet: SeenPacket, packetId: number, nameOf: NameOf): PacketDetails {
  const { bytes, sizeBytes, receiverClockMs } = packet
  const decoded = decodeMessage(bytes)
  const parts = {
    headerBytes: HEADER_SIZE_BYTES - SLOT_BITMAP_SIZE_BYTES,
    slotsBytes: SLOT_BITMAP_SIZE_BYTES,
    bodyBytes: Math.max(0, sizeBytes - HEADER_SIZE_BYTES),
  }
  const details = { ...packetRow(packet, packetId, nameOf), parts, isCut: bytes.length < sizeBytes }
  if (!decoded.ok)
    return {
      ...details,
      fields: [],
      lines: [],
      rejection: details.isCut ? undefined : `${decoded.code}: ${decoded.detail}`,
    }
  const { message } = decoded
  const lines = 'gossip' in message ? message.gossip.map((entry) => lineOf(entry, receiverClockMs, nameOf)) : []
  return {
    ...details,
    fields: [...headerFields(packet, message, nameOf), ...bodyFields(message, nameOf)],
    lines,
    rejection: undefined,
  }
}

function gistOf(message: BusMessage, nameOf: NameOf): Partial<PacketRow> {
  if ('gossip' in message)
    return { gossip: { entries: message.gossip.length, doubts: message.gossip.filter(isDoubted).length } }
  if (message.type === 'fail') return { about: nameOf(message.failing) }
  if (message.type === 'update') return { about: nameOf(message.nodeId) }
  return message.type === 'auth-req' || message.type === 'auth-ack' ? { epoch: `${message.header.currentEpoch}` } : {}
}

function field(name: FieldName, atByte: number | undefined, value: string | number | bigint): PacketField {
  return { name, atByte, value: `${value}` }
}

function nodeField(
  name: FieldName,
  atByte: number | undefined,
  nodeId: string | undefined,
  nameOf: NameOf,
): PacketField {
  return nodeId === undefined ? field(name, atByte, '') : { ...field(name, atByte, nodeId), node: nameOf(nodeId) }
}

function headerFields({ bytes, sizeBytes }: SeenPacket, { header }: BusMessage, nameOf: NameOf): PacketField[] {
  const messageFlags = MESSAGE_FLAGS.filter(([flag]) => bytes.charCodeAt(AT.messageFlags) & flag).map(
    ([, name]) => name,
  )
  return [
    field('sig', 0, SIGNATURE),
    field('totlen', AT.totalLength, sizeBytes),
    field('ver', AT.version, PROTOCOL_VERSION),
    field('port', AT.port, header.port),
    field('type', AT.type, readU16(bytes, AT.type)),
    field('count', AT.count, readU16(bytes, AT.count)),
    field('currentEpoch', AT.currentEpoch, header.currentEpoch),
    field('configEpoch', AT.configEpoch, header.configEpoch),
    field('offset', AT.offset, header.offset),
    nodeField('sender', AT.sender, header.sender, nameOf),
    field('myslots', AT.slots, slotsText(header.slots)),
    nodeField('slaveof', AT.replicaOf, header.replicaOf, nameOf),
    field('myip', AT.announcedIp, header.announcedIp),
    field('extensions', AT.extensions, readU16(bytes, AT.extensions)),
    field('pport', AT.plainPort, header.plainPort),
    field('cport', AT.busPort, header.busPort),
    field('flags', AT.flags, flagNames(header.flags)),
    field('state', AT.state, header.state === 0 ? 'ok' : 'fail'),
    field('mflags', AT.messageFlags, messageFlags.join(',')),
  ]
}

function bodyFields(message: BusMessage, nameOf: NameOf): PacketField[] {
  if ('gossip' in message) return extensionFields(message.extensions, nameOf)
  if ('channel' in message)
    return [
      field('publish.channel', AT.body + 8, textFromBytes(message.channel)),
      field('publish.message', undefined, textFromBytes(message.message)),
    ]
  switch (message.type) {
    case 'fail':
      return [nodeField('fail.nodename', AT.body, message.failing, nameOf)]
    case 'update':
      return [
        field('update.configEpoch', AT.body, message.configEpoch),
        nodeField('update.nodename', AT.body + 8, message.nodeId, nameOf),
        field('update.slots', AT.body + 8 + NODE_ID_SIZE_BYTES, slotsText(message.slots)),
      ]
    case 'module':
      return [field('module.id', AT.body, message.moduleId), field('module.type', AT.body + 12, message.moduleType)]
    default:
      return []
  }
}

function extensionFields({ hostname, shardId, forgotten = [] }: PingExtensions, nameOf: NameOf): PacketField[] {
  return [
    ...(hostname === undefined ? [] : [field('ext.hostname', undefined, hostname)]),
    ...(shardId === undefined ? [] : [field('ext.shard_id', undefined, shardId)]),
    ...forgotten.map(({ nodeId }) => nodeField('ext.forgotten_node', undefined, nodeId, nameOf)),
  ]
}

function slotsText(bitmap: Bytes): string {
  const ranges = ownedRanges(Array.from({ length: SLOT_COUNT }, (_, slot) => hasSlot(bitmap, slot) || undefined))
  return [
    ...ranges.slice(0, MAX_RANGES).map(rangeText),
    ...(ranges.length > MAX_RANGES ? [`… +${ranges.length - MAX_RANGES}`] : []),
  ].join(' ')
}

function isDoubted({ flags }: GossipEntry): boolean {
  return (flags & (FLAG_PFAIL | FLAG_FAIL)) !== 0
}

function lineOf(entry: GossipEntry, clockMs: number, nameOf: NameOf): GossipLine {
  const ageS = (seconds: number): number | undefined =>
    seconds === 0 ? undefined : Math.floor(clockMs / 1000) - seconds
  return {
    node: nameOf(entry.nodeId),
    nodeId: entry.nodeId,
    address: `${entry.ip}:${entry.port}@${entry.busPort}`,
    flags: flagNames(entry.flags),
    isDoubted: isDoubted(entry),
    pingAgeS: ageS(entry.pingSentSeconds),
    pongAgeS: ageS(entry.pongReceivedSeconds),
  }
}
