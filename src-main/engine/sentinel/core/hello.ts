import type { Bytes } from '../../../shared/bytes.ts'
import { announcedHost } from './address.ts'
import { announce, report } from './events.ts'
import { abandonFailover } from './failover-state.ts'
import { addressOf, leadsTo } from './find-address.ts'
import {
  currentAddress,
  type Instance,
  isFailingOver,
  type OtherSentinel,
  type Primary,
  primaryOf,
} from './instance.ts'
import { addSentinel, removeSentinel } from './instances.ts'
import { closeLink, HELLO_CHANNEL, request } from './links.ts'
import { callReconfigScript } from './reconfig-script.ts'
import { moveTo } from './reset.ts'
import type { Step } from './step.ts'

/** What a sentinel tells of itself and of a primary. */
interface Hello {
  readonly host: Bytes
  readonly port: number
  readonly runId: Bytes
  readonly currentEpoch: bigint
  readonly primaryName: Bytes
  readonly primaryHost: Bytes
  readonly primaryPort: number
  readonly configEpoch: bigint
}

const FIELD_COUNT = 8

/** Tells the other sentinels, through an instance, that we are here, and where we believe its primary is (sentinelSendHello). */
export function sendHello(step: Step, instance: Instance): void {
  const { settings, node, myId, currentEpoch } = step.state
  const primary = primaryOf(instance)
  const address = currentAddress(primary)
  const ownHost = settings.announceIp || instance.link.commands?.localIp
  if (instance.link.isDisconnected || ownHost === undefined || ownHost === '') return
  const about = [
    ownHost,
    settings.announcePort || node.port,
    myId,
    currentEpoch,
    primary.name,
    announcedHost(settings, address),
    address.port,
    primary.configEpoch,
  ]
  request(step, instance, 'hello', ['PUBLISH', HELLO_CHANNEL, about.join(',')])
}

/** Makes the next tick send a hello to everybody, so that a new address spreads at once (sentinelForceHelloUpdateForMaster). */
export function hurryHellos({ state: { periods } }: Step, primary: Primary): void {
  for (const instance of [primary, ...primary.replicas.values(), ...primary.sentinels.values()])
    instance.helloSentMs -= periods.publish + 1
}

/** Learns from another sentinel's hello: that it exists and where, the epoch, and a newer address of the primary (sentinelProcessHelloMessage). */
export function receiveHello(step: Step, message: Bytes): void {
  const hello = readHello(message)
  const primary = hello && step.state.primaries.get(hello.primaryName)
  if (hello === undefined || primary === undefined || hello.runId === step.state.myId) return
  const sentinel = senderOf(step, primary, hello)
  followEpoch(step, primary, hello.currentEpoch)
  if (sentinel === undefined) return
  followAddress(step, primary, sentinel, hello)
  sentinel.helloMs = step.nowMs
}

function readHello(message: Bytes): Hello | undefined {
  const fields = message.split(',')
  const [host, port, runId, currentEpoch, primaryName, primaryHost, primaryPort, configEpoch] = fields as [
    Bytes,
    Bytes,
    Bytes,
    Bytes,
    Bytes,
    Bytes,
    Bytes,
    Bytes,
  ]
  if (
    fields.length !== FIELD_COUNT ||
    ![port, currentEpoch, primaryPort, configEpoch].every((text) => /^\d{1,20}$/.test(text))
  )
    return undefined
  return {
    host,
    port: Number(port),
    runId,
    currentEpoch: BigInt(currentEpoch),
    primaryName,
    primaryHost,
    primaryPort: Number(primaryPort),
    configEpoch: BigInt(configEpoch),
  }
}

/** A greater epoch is adopted and saved, so that we never vote twice in one. */
export function followEpoch(step: Step, primary: Primary, epoch: bigint): void {
  const { state } = step
  if (epoch <= state.currentEpoch) return
  state.currentEpoch = epoch
  step.save()
  announce(step, 'warning', '+new-epoch', primary, String(epoch))
}

function senderOf(step: Step, primary: Primary, { host, port, runId }: Hello): OtherSentinel | undefined {
  const known = primary.sentinels.get(runId)
  if (known !== undefined && leadsTo(step, known.address, host, port)) return known
  const hasMoved = removeSentinel(step, primary, runId)
  if (hasMoved) report(step, 'notice', '+sentinel-address-switch', primary, ` ip ${host} port ${port} for ${runId}`)
  else removeOthersAt(step, primary, host, port)
  const sentinel = addSentinel(step, primary, runId, host, port)
  if (typeof sentinel === 'string') return undefined
  if (hasMoved) updateEverywhere(step, sentinel)
  else report(step, 'notice', '+sentinel', sentinel)
  step.save()
  return sentinel
}

/** Another id at the same address is outdated: that sentinel was set up anew. */
function removeOthersAt(step: Step, primary: Primary, host: Bytes, port: number): void {
  const other = [...primary.sentinels.values()].find(({ address }) => leadsTo(step, address, host, port))
  if (other === undefined) return
  report(step, 'notice', '+sentinel-invalid-addr', other)
  for (const each of step.state.primaries.values()) removeSentinel(step, each, other.runId)
}

/** A sentinel that moved has moved for all primaries (sentinelUpdateSentinelAddressInAllMasters). */
function updateEverywhere(step: Step, moved: OtherSentinel): void {
  let updated = 0
  for (const primary of step.state.primaries.values()) {
    const same = primary.sentinels.get(moved.runId)
    if (same === undefined) continue
    closeLink(step, same.link)
    if (same === moved) continue
    same.address = moved.address
    updated++
  }
  if (updated > 0)
    report(step, 'notice', '+sentinel-address-update', moved, ` ${updated} additional matching instances`)
}

function followAddress(
  step: Step,
  primary: Primary,
  sentinel: OtherSentinel,
  { primaryHost, primaryPort, configEpoch }: Hello,
): void {
  if (configEpoch <= primary.configEpoch) return
  const address = addressOf(step, primaryHost, primaryPort)
  // Its name is being resolved. The next hello brings it again.
  if (address?.ip === '') return
  primary.configEpoch = configEpoch
  if (address === undefined) return
  // A failover of ours that is older than this address must not come to its end: two servers would have the same epoch. Back from the replica that
  // we promoted is a switch, because clients were sent there.
  const before = leadsTo(step, primary.address, primaryHost, primaryPort) ? currentAddress(primary) : primary.address
  if (leadsTo(step, before, primaryHost, primaryPort)) {
    if (isFailingOver(primary) && primary.failover.epoch <= configEpoch) abandonFailover(step, primary)
    return
  }
  report(step, 'warning', '+config-update-from', sentinel)
  announce(
    step,
    'warning',
    '+switch-master',
    primary,
    `${primary.name} ${announcedHost(step.state.settings, before)} ${before.port} ${primaryHost} ${primaryPort}`,
  )
  moveTo(step, primary, primaryHost, primaryPort)
  callReconfigScript(step, primary, 'observer', before, primary.address)
}
