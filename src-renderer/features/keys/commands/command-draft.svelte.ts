import type { CommandRoute, PlanSummary, RunReport } from '../../../../src-main/contract/commands.ts'
import type { Result } from '../../../../src-main/contract/errors.ts'
import type { NodeAddress } from '../../../../src-main/shared/address.ts'
import { MAX_EDITED_BYTES } from '../../../../src-main/shared/value-limits.ts'
import type { FeatureContext } from '../../../app/feature-context.ts'
import type { EditorState, Text } from '../../../ui/editor/code-editor.ts'
import type { KeyspaceAddress } from '../../connect/connections.svelte.ts'
import { receiveText, sendFile, sendText } from '../values/editor-transfer.ts'

export const COMMAND_MODES = ['commands', 'lua'] as const
export type CommandMode = (typeof COMMAND_MODES)[number]
const REPORT_MS = 300

/** What was typed for one keyspace, and what came of running it. It lasts as long as the page. */
export class CommandDraft {
  mode = $state<CommandMode>('commands')
  /** Of the editors that have left the screen. */
  readonly states: Partial<Record<CommandMode, EditorState>> = {}
  readonly script = $state({ keys: '', args: '' })
  goesOn = $state(false)
  /** The primary for commands without keys; undefined for the first. */
  home = $state.raw<NodeAddress>()
  /** A file that the editor is to load as soon as it is there, or is loading. */
  waitingFile = $state.raw<File>()
  plan = $state.raw<PlanSummary>()
  report = $state.raw<RunReport>()
  failure = $state.raw<Extract<Result<unknown>, { ok: false }>>()
  isBusy = $state(false)
  /** The editors' texts, until all of one has run without an error. */
  readonly notRun: Partial<Record<CommandMode, Text | undefined>> = {}
  #checked: Text | undefined
  readonly #around: FeatureContext
  readonly #address: KeyspaceAddress
  readonly #onWritten: () => void

  constructor(around: FeatureContext, address: KeyspaceAddress, onWritten: () => void) {
    this.#around = around
    this.#address = address
    this.#onWritten = onWritten
  }

  get #place(): KeyspaceAddress & { readonly home: NodeAddress | undefined } {
    return { ...this.#address, home: this.home }
  }

  get hasCommandsToRun(): boolean {
    return this.isBusy || COMMAND_MODES.some((mode) => Boolean(this.notRun[mode]?.length))
  }

  get canRun(): boolean {
    return !this.isBusy && this.waitingFile === undefined
  }

  /** Without lines, of the script. Where that can't be told, running it says why. */
  async routes(lines?: readonly string[]): Promise<readonly (CommandRoute | null)[]> {
    const asked = lines === undefined ? { lines: [], script: { ...this.script } } : { lines: [...lines] }
    const result = await this.#around.bridge.call('commands.route', { ...this.#place, ...asked })
    return result.ok ? result.value : []
  }

  async read(file: File): Promise<Text | undefined> {
    const { bridge } = this.#around
    // The last run could be taken for that of the file.
    if (!this.isBusy && !this.isCutOff) [this.plan, this.report] = [undefined, undefined]
    // One byte more is enough for the refusal.
    const sent = await sendFile(bridge, file.slice(0, MAX_EDITED_BYTES + 1))
    const read = sent.ok ? await bridge.call('commands.readFile', { transfer: sent.value }) : sent
    return this.#valueOf(read.ok ? await receiveText(bridge, read.value) : read)
  }

  /** Sends nothing to a server. @returns undefined unless it can be run */
  async check(text: Text): Promise<PlanSummary | undefined> {
    if (!this.canRun) return undefined
    const { bridge } = this.#around
    const asked = { ...this.#place, script: this.mode === 'lua' ? { ...this.script } : undefined }
    ;[this.isBusy, this.plan, this.report] = [true, undefined, undefined]
    this.#checked = text
    const sent = await sendText(bridge, text)
    const plan = this.#valueOf(sent.ok ? await bridge.call('commands.check', { ...asked, transfer: sent.value }) : sent)
    ;[this.isBusy, this.plan] = [false, plan]
    return plan?.problemCount === 0 && plan.commandCount > 0 ? plan : undefined
  }

  /** @returns whether all ran without an error */
  async run({ planId, writeCount }: PlanSummary): Promise<boolean> {
    const { bridge } = this.#around
    this.isBusy = true
    let result = await bridge.call('commands.run', { planId, goesOn: this.goesOn })
    while (result.ok && (this.report = result.value).state === 'running') {
      await new Promise((resolve) => setTimeout(resolve, REPORT_MS))
      result = await bridge.call('commands.report', { planId })
    }
    const report = this.#valueOf(result)
    const isOk = report !== undefined && report.counts.ok === report.commandCount
    if (isOk) for (const mode of COMMAND_MODES) if (this.notRun[mode] === this.#checked) this.notRun[mode] = undefined
    this.isBusy = false
    if (writeCount > 0) this.#onWritten()
    return isOk && report.doubts.length === 0
  }

  /** Whether commands may have run of which no report has come. */
  get isCutOff(): boolean {
    const isLost = ['UNREACHABLE', 'TIMEOUT', 'INTERNAL'].includes(this.failure?.code ?? '')
    return (
      !this.isBusy &&
      (this.report?.state === 'running' || (isLost && this.plan !== undefined && this.report === undefined))
    )
  }

  async stop(): Promise<void> {
    if (this.plan !== undefined)
      this.#valueOf(await this.#around.bridge.call('commands.stop', { planId: this.plan.planId }))
  }

  #valueOf<T>(result: Result<T>): T | undefined {
    this.failure = result.ok ? undefined : result
    return result.ok ? result.value : undefined
  }
}
