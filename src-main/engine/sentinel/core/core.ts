import type { Bytes } from '../../../shared/bytes.ts'
import { type CommandReply, runCommand } from './commands.ts'
import type { SentinelEffect } from './effects.ts'
import { report } from './events.ts'
import { receiveHello } from './hello.ts'
import type { SentinelEnv, SentinelInput } from './inputs.ts'
import { connectionLost } from './links.ts'
import { receiveReply } from './replies.ts'
import { nameResolved } from './resolved-names.ts'
import { type SavedSetting, savedSettings } from './saved-settings.ts'
import { scriptEnded, scriptStarted } from './scripts.ts'
import type { SentinelState } from './state.ts'
import { Step } from './step.ts'
import { runTick } from './tick.ts'

const ID_LENGTH = 40

export interface SentinelStepResult {
  /** To be carried out in this order: persist, connections, scripts, observers. */
  readonly effects: readonly SentinelEffect[]
  /** The answer to a `command` input. */
  readonly reply: CommandReply | undefined
}

/**
 * The logic of one sentinel: each step takes an input and the environment, updates the state and returns effects. It has no clock, socket, file or
 * random source of its own, so a simulator runs exactly the code that the shipped sentinel runs.
 */
export class SentinelCore {
  readonly #state: SentinelState

  constructor(state: SentinelState) {
    this.#state = state
  }

  /** The whole state, read-only. */
  get state(): Readonly<SentinelState> {
    return this.#state
  }

  /** What the configuration file would hold if it were saved now. */
  savedSettings(): readonly SavedSetting[] {
    return savedSettings(this.#state)
  }

  step(input: SentinelInput, env: SentinelEnv): SentinelStepResult {
    const step = new Step(this.#state, env.nowMs, env.random)
    const reply = handle(step, input)
    return { effects: step.effects(), reply }
  }
}

function handle(step: Step, input: SentinelInput): CommandReply | undefined {
  switch (input.kind) {
    case 'begin':
      return void begin(step)
    case 'tick':
      return void runTick(step)
    case 'connected':
      return void noteLocalIp(step, input.connectionId, input.localIp)
    case 'disconnected':
    case 'reply':
      return void onConnection(step, input)
    case 'name-resolved':
      return void nameResolved(step, input.hostname, input.ip)
    case 'script-started':
      return void scriptStarted(step, input.scriptId, input.pid)
    case 'script-ended':
      return void scriptEnded(step, input.scriptId, input.exitCode, input.signal)
    case 'hello':
      return void receiveHello(step, input.message)
    case 'command':
      return runCommand(step, input.command)
  }
}

/** A sentinel keeps its id for ever, so that others know it again after a restart (sentinelIsRunning). */
function begin(step: Step): void {
  const { state, random } = step
  if (state.myId === '') {
    state.myId = random.hex(ID_LENGTH)
    step.save()
  }
  state.previousTickMs = step.nowMs
  step.log('warning', `Sentinel ID is ${state.myId}`)
  for (const primary of state.primaries.values())
    report(step, 'warning', '+monitor', primary, ` quorum ${primary.quorum}`)
}

function noteLocalIp({ state }: Step, connectionId: number, localIp: Bytes): void {
  const connection = state.connections.get(connectionId)
  if (connection !== undefined) connection.localIp = localIp
}

/** Input may still arrive for a connection that we have already closed. */
function onConnection(step: Step, input: Extract<SentinelInput, { kind: 'disconnected' | 'reply' }>): void {
  const connection = step.state.connections.get(input.connectionId)
  if (connection === undefined) return
  if (input.kind === 'reply') receiveReply(step, connection, input.reply)
  else connectionLost(step, connection)
}
