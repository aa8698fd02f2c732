import { createContext, tick } from 'svelte'
import type { LiveDiagnosis, NodeMark } from '../../src-main/contract/doctor.ts'
import type { ErrorCode } from '../../src-main/contract/errors.ts'
import type { AppInfo, ConnectionInfo, SandboxInfo, TopologyNode } from '../../src-main/contract/model.ts'
import type { Bridge, LinkStatus } from '../bridge.ts'
import { asPast } from '../features/topology/past-picture.ts'
import { AdviceBoard } from '../features/topology/inspector/advice-board.svelte.ts'
import { Bulk } from '../features/keys/bulk/bulk.svelte.ts'
import { Diagnoses } from '../features/doctor/diagnoses.svelte.ts'
import { withIntent } from '../features/doctor/intended.ts'
import { DragState } from '../ui/drag.svelte.ts'
import { tellEnded } from '../features/change/change-ends.ts'
import { Changes, type ChangeSettings, type WantedChange } from '../features/change/changes.svelte.ts'
import { ClientRedirects } from '../features/trace/client-redirects.svelte.ts'
import { Connections } from '../features/connect/connections.svelte.ts'
import { Deploy } from '../features/deploy/deploy.svelte.ts'
import { Drills } from '../features/drills/drills.svelte.ts'
import { Evidence } from '../features/evidence/evidence.svelte.ts'
import { recallPlaces, spreadPlan } from '../features/evidence/places.ts'
import { Metrics } from '../features/metrics/metrics.svelte.ts'
import { Gossip } from '../features/gossip/gossip.svelte.ts'
import { HealthChecks } from '../features/change/health-checks.svelte.ts'
import { Keys } from '../features/keys/keys.svelte.ts'
import { Lab } from '../features/lab/lab.svelte.ts'
import { showTerminalOfKeys } from '../features/terminal/terminal-of-keys.svelte.ts'
import { inSequence } from '../i18n/in-sequence.ts'
import { dropFocus } from '../ui/typed-line.ts'
import { Language } from '../i18n/language.svelte.ts'
import { LastUse } from './last-use.svelte.ts'
import { Layout } from './layout.svelte.ts'
import { Listening } from '../features/metrics/listening/listening.svelte.ts'
import { KeyLookup } from '../features/lab/lookup.svelte.ts'
import { PopUpMenu } from '../ui/menu-state.svelte.ts'
import { NodeSearch } from '../features/topology/node-search.svelte.ts'
import { Notices } from '../ui/notices-state.svelte.ts'
import { ProxyDesk } from '../features/proxy/proxy.svelte.ts'
import { Sandboxes } from '../features/sandbox/sandboxes.svelte.ts'
import { Schemes } from '../features/lab/schemes/schemes.svelte.ts'
import { Selection } from './selection.svelte.ts'
import { Settings } from './settings/settings.svelte.ts'
import { Comparing } from '../features/keys/compare/comparing.svelte.ts'
import { RdbFiles } from '../features/keys/sizes/rdb-files.svelte.ts'
import { Sizes } from '../features/keys/sizes/sizes.svelte.ts'
import { SlotMap } from '../features/slots/slot-map.svelte.ts'
import { TerminalInsights } from '../features/terminal/terminal-insights.svelte.ts'
import { Terminals, type NodeTarget } from '../features/terminal/terminals.svelte.ts'
import { Theme } from './theme.svelte.ts'
import { TimeLine } from '../features/topology/time-line.svelte.ts'
import { Topologies } from '../features/topology/topologies.svelte.ts'
import { Tour } from '../features/learn/tour.svelte.ts'
import { TraceView } from '../features/trace/trace-view.svelte.ts'
import { Traces } from '../features/trace/traces.svelte.ts'
import { Trials } from '../features/learn/trials.svelte.ts'
import { Values } from '../features/keys/values/values.svelte.ts'
import { CONNECTION_VIEWS } from './places.ts'
import { ViewMemory } from './view-memory.ts'
import { keepVisit, recallVisit, Screens, withNewIds } from './visit.ts'
import { currentVisit, returnTo } from './window-visit.ts'

/** What the connect dialog can fix when a saved connection does not open: a password may be gone with the keychain. */
const FIXED_IN_DIALOG: ReadonlySet<ErrorCode> = new Set([
  'NO_AUTH',
  'WRONG_PASSWORD',
  'TLS_FAILED',
  'TUNNEL_FAILED',
  'HOST_KEY',
])

export const [getApp, setApp] = createContext<App>()

/** Ctrl-U clears the line that the user is typing. */
export const CLEAR_LINE = '\x15'

/** The state of the whole window. Each area has its own part; actions that involve several areas are here. */
export class App {
  readonly language: Language
  readonly theme: Theme
  readonly layout = new Layout()
  readonly viewMemory = new ViewMemory()
  readonly notices: Notices
  readonly selection = new Selection()
  readonly nodeSearch = new NodeSearch()
  readonly menu = new PopUpMenu()
  readonly drag = new DragState()
  readonly adviceBoard = new AdviceBoard()
  readonly sandboxes: Sandboxes
  readonly connections: Connections
  readonly lastUse: LastUse
  readonly topologies: Topologies
  readonly diagnoses: Diagnoses
  readonly timeLine: TimeLine
  readonly traces: Traces
  readonly traceView = new TraceView()
  readonly clientRedirects: ClientRedirects
  readonly checks: HealthChecks
  readonly changes: Changes
  readonly terminals: Terminals
  readonly terminalInsights: TerminalInsights
  readonly lookup: KeyLookup
  readonly lab: Lab
  readonly slotMap: SlotMap
  readonly schemes: Schemes
  readonly proxy: ProxyDesk
  readonly deploy: Deploy
  readonly drills: Drills
  readonly evidence: Evidence
  readonly gossip: Gossip
  readonly keys: Keys
  readonly values: Values
  readonly bulk: Bulk
  readonly sizes: Sizes
  readonly rdbFiles: RdbFiles
  readonly comparing: Comparing
  readonly metrics: Metrics
  readonly listening: Listening
  readonly settings = new Settings()
  readonly trials = new Trials()
  readonly tour = new Tour()
  info = $state.raw<AppInfo | undefined>(undefined)
  link = $state<LinkStatus>('connecting')
  /** False until the first lists have arrived. Until then, an empty window does not mean that there is nothing to show. */
  loaded = $state(false)
  readonly bridge: Bridge
  /** The terminals' screens, so that their text can be kept for a reload. */
  readonly screens = new Screens()
  /** While connections of the last use are being opened again. */
  goingOn = $state(false)
  #isRemembered = false
  #switchCount = 0
  #choiceCount = 0
  #isFirstLoad = true
  /** Connections that have been shown before. A new one opens a terminal on its own. */
  #shown: readonly string[] = []

  /** @param outer the window's state, if this one is only for a part of it */
  constructor(bridge: Bridge, outer?: App) {
    this.language = outer?.language ?? new Language()
    this.theme = outer?.theme ?? new Theme()
    this.notices = outer?.notices ?? new Notices()
    this.bridge = bridge
    this.sandboxes = new Sandboxes(bridge)
    this.connections = new Connections(bridge)
    this.lastUse = new LastUse(this.connections, this.sandboxes)
    this.topologies = new Topologies(bridge)
    this.diagnoses = new Diagnoses(bridge, this.notices)
    this.timeLine = new TimeLine(bridge)
    this.traces = new Traces(bridge)
    this.clientRedirects = new ClientRedirects(bridge, this.notices)
    this.checks = new HealthChecks(bridge)
    this.changes = new Changes(bridge, {
      ended: (change) => tellEnded(change, this),
      failed: (failure) => this.notices.fail(failure),
    })
    this.terminals = new Terminals(bridge)
    this.terminalInsights = new TerminalInsights(bridge, this.notices)
    this.lookup = new KeyLookup(bridge)
    this.lab = new Lab(bridge)
    this.slotMap = new SlotMap(bridge)
    this.schemes = new Schemes(bridge)
    this.proxy = new ProxyDesk(bridge)
    this.deploy = new Deploy(bridge)
    this.drills = new Drills(bridge, this.notices)
    this.evidence = new Evidence(this)
    this.gossip = new Gossip(bridge)
    this.keys = new Keys(this)
    this.values = new Values(this)
    this.bulk = new Bulk(this)
    this.sizes = new Sizes(this)
    this.rdbFiles = new RdbFiles(this)
    this.comparing = new Comparing(this)
    this.metrics = new Metrics(this)
    this.listening = new Listening(this)
    bridge.onLink((status) => {
      this.link = status
      if (status === 'open') void this.#load()
    })
    bridge.on('connection.changed', () => {
      this.#dropTerminalsOfGone()
      this.#showFirstSelected()
    })
  }

  get messages() {
    return this.language.messages
  }

  /** On the first start there is only a start button. The panels appear with the first cluster. */
  get inUse(): boolean {
    return this.connections.selected !== undefined || this.terminals.tabs.length > 0
  }

  /** The latest topology of the selected connection. */
  get topology() {
    return this.topologies.of(this.connections.selectedId)
  }

  /** The topology to show: the one chosen on the time line, or else the latest. */
  get shownTopology() {
    const { topology } = this
    const isSilent = this.connections.selected?.status === 'broken'
    return (
      this.timeLine.pictureOf(this.connections.selectedId) ??
      (isSilent && topology !== undefined ? asPast(topology) : topology)
    )
  }

  /** False while the selected connection is lost, or the time line shows its past. */
  get showsPresent(): boolean {
    const { selected } = this.connections
    return selected?.status === 'open' && this.timeLine.pictureOf(selected.connectionId) === undefined
  }

  diagnosisOf(connectionId: string): LiveDiagnosis | undefined {
    const diagnosis = this.diagnoses.of(connectionId)
    const [topology, sandbox] = [this.topologies.of(connectionId), this.sandboxes.ofConnection(connectionId)]
    return diagnosis && withIntent(diagnosis, { topology, sandbox, labSlot: this.lab.migration?.slot })
  }

  /** What the doctor says of a node of the shown topology. That it does not answer is graver than any mark. */
  markOf({ nodeId, health }: TopologyNode): NodeMark | undefined {
    return health === 'ok' && this.showsPresent ? this.diagnoses.markOf(this.connections.selectedId, nodeId) : undefined
  }

  /** The sandbox whose faults belong to the topology that is shown. Those of the past are not known. */
  get shownSandbox(): SandboxInfo | undefined {
    const { selectedId } = this.connections
    return selectedId === undefined || this.timeLine.pictureOf(selectedId) !== undefined
      ? undefined
      : this.sandboxes.ofConnection(selectedId)
  }

  hasUnsavedText(connectionId: string): boolean {
    return this.values.hasChangedDrafts(connectionId) || this.keys.hasTypedCommands(connectionId)
  }

  /** Asks first if it would interrupt a change, or drop what was typed. */
  async disconnect(connectionId: string): Promise<void> {
    const [isChanging, hasText] = [
      this.changes.runningAt(connectionId) !== undefined,
      this.hasUnsavedText(connectionId),
    ]
    if (!isChanging && !hasText) return this.#disconnect(connectionId)
    const { unsavedTitle, unsavedLead } = this.messages.rail
    const { disconnectTitle, disconnectLead, disconnect } = this.messages.changes
    const name = this.connections.list.find((connection) => connection.connectionId === connectionId)?.name ?? ''
    this.layout.confirm({
      title: isChanging ? disconnectTitle : unsavedTitle,
      lead: inSequence(...(isChanging ? [disconnectLead(name)] : []), ...(hasText ? [unsavedLead(name)] : [])),
      action: isChanging ? disconnect : this.messages.rail.disconnect(name),
      run: () => void this.#disconnect(connectionId),
    })
  }

  async #disconnect(connectionId: string): Promise<void> {
    const result = await this.connections.close(connectionId)
    if (!result.ok) this.notices.fail(result)
    await this.connections.refresh()
    this.#dropTerminalsOfGone()
  }

  /**
   * For work that ends with showing another connection. What the user types meanwhile is meant for that one, so the terminal and the
   * editors of the present one must not have the focus.
   */
  async switching<T>(work: () => Promise<T>): Promise<T> {
    this.#switchCount++
    // A palette that closes gives the focus back first.
    void tick().then(() => this.layout.dialog === undefined && dropFocus())
    return work().finally(() => this.#switchCount--)
  }

  /** @param isNew in a new tab */
  enterTerminal(isNew = false): void {
    if (this.#switchCount > 0) return this.notices.tell(this.messages.app.stillConnecting, '', 'warn')
    const { selected } = this.connections
    if (selected !== undefined && isNew) this.#addTerminal(selected)
    else if (selected !== undefined) {
      // A terminal of another connection stays only while the user sees it.
      if (!this.layout.dockShown || this.layout.dockTab !== 'terminal') this.terminals.showFor(selected.connectionId)
      if (this.terminals.activeId === undefined) this.#addTerminal(selected)
      if (this.layout.view === 'keys') showTerminalOfKeys(this)
    }
    this.layout.showDock('terminal')
    this.terminals.focus()
  }

  /** Opens a saved connection and shows it. */
  async openSaved(profileId: string): Promise<void> {
    if (this.connections.saved.some((saved) => saved.profileId === profileId && saved.awaitsAcceptance))
      return this.layout.openConnect({ profileId })
    const turn = ++this.#choiceCount
    const result = await this.switching(() =>
      this.connections.openSaved(profileId).finally(() => this.connections.refresh()),
    )
    if (!result.ok)
      return FIXED_IN_DIALOG.has(result.code)
        ? this.layout.openConnect({ profileId, failure: result })
        : this.notices.fail(result)
    // The user has chosen another connection meanwhile.
    if (turn !== this.#choiceCount) return
    // A dialog of the present connection would close, with what was typed in it.
    if (this.layout.dialog !== 'palette' && document.querySelector('dialog[open]') !== null)
      return this.notices.tell(this.messages.app.openedBehind(result.value.name), '', 'warn')
    await this.showConnection(result.value.connectionId)
  }

  /** Opens again what was open when the app was last used, with its terminals. */
  async goOn(): Promise<void> {
    const { visit, offered } = this.lastUse
    if (visit === undefined || this.goingOn) return
    this.goingOn = true
    const results = await Promise.all(offered.map(async (kept) => ({ kept, result: await this.lastUse.reopen(kept) })))
    await Promise.all([this.sandboxes.refresh(), this.connections.refresh()])
    for (const { result } of results) if (!result.ok) this.notices.fail(result)
    const newIds = Object.fromEntries(
      results.map(({ kept, result }) => [kept.connectionId, result.ok ? result.value : undefined]),
    )
    returnTo(withNewIds(visit, newIds), this)
    this.lastUse.visit = undefined
    this.goingOn = false
    if (this.connections.selectedId !== undefined) await this.#select(this.connections.selectedId)
  }

  /** Goes to a connection that the user has asked for. Home and pasted output give way. */
  showConnection(connectionId: string): Promise<void> {
    this.#choiceCount++
    if (!this.layout.showsConnection) this.layout.view = 'topology'
    this.#returnToViewOf(connectionId)
    return this.#select(connectionId)
  }

  /** The same for one that is not listed yet. A view that the user chooses while the list loads stays. */
  async showOpened(connectionId: string): Promise<void> {
    if (!this.layout.showsConnection) this.layout.view = 'topology'
    const { view } = this.layout
    await this.switching(() => this.connections.refresh())
    if (this.layout.view === view) this.#returnToViewOf(connectionId)
    await this.#select(connectionId)
  }

  /** A tool stays open for the next connection, and so do the lessons unless it is in production. */
  #returnToViewOf(connectionId: string): void {
    const connection = this.connections.list.find((each) => each.connectionId === connectionId)
    const view = connection && this.viewMemory.of(connection)
    if (this.layout.view === 'lessons' && connection?.environment === 'production')
      this.layout.view = view ?? 'topology'
    else if (view !== undefined && CONNECTION_VIEWS.some((each) => each === this.layout.view)) this.layout.view = view
  }

  /** Selects a connection, loads its topology and traces, and shows a terminal for it. */
  async #select(connectionId: string): Promise<void> {
    this.#shown = [...this.#shown, connectionId]
    if (this.connections.selectedId !== connectionId) this.selection.clear()
    this.connections.select(connectionId)
    const connection = this.connections.selected
    if (connection === undefined) return
    this.viewMemory.note(connection, this.layout.view)
    // Which primary a terminal follows is known only with the topology.
    if (connection.kind === 'sentinel' && !this.terminals.hasTabFor(connectionId))
      await this.switching(() => this.topologies.load(connectionId))
    const { isSpread } = this.layout
    if (!this.terminals.hasTabFor(connectionId)) this.#addTerminal(connection)
    else this.terminals.showFor(connectionId)
    // Nobody has asked for this terminal.
    this.layout.isSpread = isSpread
    await Promise.all([
      this.topologies.load(connectionId),
      this.traces.load(connectionId),
      this.changes.load(connectionId),
    ])
  }

  /** Opens the plan of a change to the selected cluster. Nothing is done until the user starts it there. */
  proposeChange(wanted: WantedChange, settings?: ChangeSettings): void {
    const { selected } = this.connections
    if (selected === undefined) return
    if (selected.readOnly) return this.notices.fail({ code: 'READ_ONLY', message: '' })
    // Spreading by address alone could put a whole shard into one of the zones that the user has named.
    const addresses = Object.values(this.diagnoses.of(selected.connectionId)?.addresses ?? {})
    const placed = wanted.kind === 'spread' ? spreadPlan(recallPlaces(selected), addresses, wanted) : wanted
    void this.changes.propose(selected.connectionId, placed, settings)
    this.layout.dialog = 'change'
  }

  closeChange(): void {
    this.changes.drop()
    this.layout.dialog = undefined
  }

  /** Opens a terminal on a node, on the primary of a name that sentinels watch, or where the connection leads. It begins in the chosen database. */
  openTerminal(connection: ConnectionInfo, node?: NodeTarget, follows?: string): void {
    this.#addTerminal(connection, node, follows)
    this.terminals.focus()
  }

  #addTerminal(connection: ConnectionInfo, node?: NodeTarget, follows?: string): void {
    this.layout.showDock('terminal')
    const { db, group } = this.connections.addressOf(connection.connectionId).keyspace
    this.terminals.open(connection, node, follows ?? (node === undefined ? group : undefined), db)
  }

  /** Types into a terminal on this node. Takes one that is already there, if possible, and replaces the line that was being typed. */
  typeAt(connection: ConnectionInfo, node: NodeTarget, data: string): void {
    const isThere = ({ host, port }: NodeTarget): boolean => host === node.host && port === node.port
    const tab = this.terminals.tabs.find(({ connectionId, closedReason, follows, terminalId, ...each }) => {
      const at = this.terminalInsights.stateOf(terminalId)?.address ?? each.node
      return (
        connectionId === connection.connectionId &&
        closedReason === undefined &&
        follows === undefined &&
        at !== undefined &&
        isThere(at)
      )
    })
    if (tab === undefined) this.openTerminal(connection, node)
    else {
      this.layout.showDock('terminal')
      this.terminals.activate(tab.tabId)
    }
    const { activeId } = this.terminals
    if (activeId !== undefined) this.terminals.typeFor(activeId, `${CLEAR_LINE}${data}`)
  }

  /** Saves the state of the page for the last time: what closes after this does so because the app ends. */
  rememberForGood(): void {
    this.keepVisit()
    this.#isRemembered = true
  }

  /** Saves the state of the page, so that a reload of this tab or the next start can restore it. An offer that nobody has taken up yet stays. */
  keepVisit(): void {
    if (this.#isRemembered || !this.loaded || this.goingOn || (!this.inUse && this.lastUse.visit !== undefined)) return
    keepVisit(currentVisit(this))
  }

  async #load(): Promise<void> {
    const [info] = await Promise.all([
      this.bridge.call('app.info', {}),
      this.sandboxes.refresh(),
      this.connections.refresh(),
    ])
    if (info.ok) this.info = info.value
    void this.clientRedirects.resume()
    void this.drills.load()
    const visit = this.#isFirstLoad ? recallVisit() : undefined
    this.#isFirstLoad = false
    if (visit !== undefined) returnTo(visit, this)
    this.loaded = true
    const { selectedId, list } = this.connections
    // The rail shows the health of every connection, not only of the selected one.
    for (const { connectionId } of list) {
      void this.diagnoses.load(connectionId)
      if (connectionId === selectedId) continue
      void this.topologies.load(connectionId)
      void this.changes.load(connectionId)
    }
    if (selectedId !== undefined) await this.#select(selectedId)
  }

  /** Shows a connection that was opened elsewhere and became selected because there was no other. */
  #showFirstSelected(): void {
    const { selectedId, selected } = this.connections
    // The first terminal makes the services load much code. On a busy machine, that could use up the time for connecting.
    if (selected?.status === 'connecting') return
    if (!this.loaded || this.goingOn || selectedId === undefined || this.#shown.includes(selectedId)) return
    this.#returnToViewOf(selectedId)
    void this.#select(selectedId)
  }

  #dropTerminalsOfGone(): void {
    const { activeId } = this.terminals
    for (const tab of this.terminals.tabs) {
      if (!this.connections.list.some((connection) => connection.connectionId === tab.connectionId))
        this.terminals.close(tab.tabId)
    }
    // The next tab may be of another connection than the one that is shown now.
    if (this.terminals.activeId !== activeId) this.terminals.showFor(this.connections.selectedId)
  }
}
