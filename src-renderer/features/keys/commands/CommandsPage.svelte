<script lang="ts">
  import { onDestroy, tick, untrack } from 'svelte'
  import type { CommandRoute, PlanSummary } from '../../../../src-main/contract/commands.ts'
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import { displayAddress, formatAddress, sameAddress } from '../../../../src-main/shared/address.ts'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import ConfirmDialog from '../../../ui/ConfirmDialog.svelte'
  import type { CodeEditor, Text } from '../../../ui/editor/code-editor.ts'
  import type { LineNote } from '../../../ui/editor/line-notes.ts'
  import FileButton from '../../../ui/FileButton.svelte'
  import Icon from '../../../ui/Icon.svelte'
  import { TypeAhead } from '../../../ui/type-ahead.ts'
  import { isJustAsked } from '../../../ui/typed-line.ts'
  import DestinationLine from '../DestinationLine.svelte'
  import { getKeyspace } from '../keyspace-context.ts'
  import { watchDestination } from '../keyspace-facts.svelte.ts'
  import { loaded } from '../values/editor-transfer.ts'
  import { COMMAND_MODES, type CommandMode } from './command-draft.svelte.ts'
  import CommandResults from './CommandResults.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const EXAMPLES = { commands: 'SET user:1 "Ada" EX 3600', lua: "return redis.call('GET', KEYS[1])" }
  const app = getApp()
  const address = getKeyspace()
  const draft = app.keys.commandsAt(address)
  const text = $derived(app.messages.commands)
  const destination = watchDestination(app, () => address)
  const primaries = $derived(destination.value?.servers ?? [])
  /** The chosen one stays after its failover, so that the refusal names a node that the user sees. */
  const homes = $derived.by(() => {
    const { home } = draft
    return home === undefined || primaries.some((node) => sameAddress(node, home)) ? primaries : [...primaries, home]
  })
  const docs = app.bridge.call('commands.docs', address).then((result) => (result.ok ? result.value : []))
  let editor = $state.raw<{ readonly mode: CommandMode; readonly code: CodeEditor }>()
  let hasSelection = $state(false)
  let scriptRoute = $state.raw<CommandRoute | null>()
  const scriptNote = $derived(noteOf(scriptRoute))
  let toConfirm = $state.raw<PlanSummary>()
  let isScopeAsked = $state(false)
  let isClosed = false
  onDestroy(() => (isClosed = true))
  const canRunSelection = $derived(hasSelection && draft.mode === 'commands')

  function noteOf(route: CommandRoute | null | undefined): LineNote | undefined {
    if (route?.problem !== undefined) return { text: app.messages.render(route.problem), isBad: true }
    if (route?.node === undefined) return undefined
    return { text: app.messages.keys.place(route.slot, displayAddress(route.node)), isBad: false }
  }

  function showEditor(host: HTMLElement) {
    const { mode } = draft
    const [label, phrases] = [text.modes[mode], app.messages.values.editorPhrases]
    // The keyboard stays where its user has put it, as among the tabs. In a terminal it would run what is meant for this editor.
    const ahead =
      isJustAsked() && document.querySelector(':focus-visible:not(.xterm *)') === null
        ? new TypeAhead(label)
        : undefined
    let code: CodeEditor | undefined
    let isOver = false
    void loaded(import('./command-languages.ts')).then((result) => {
      if (isOver) return
      if (!result.ok) {
        ahead?.cancel()
        return app.notices.fail(result)
      }
      const parts = result.value
      const notes = parts.lineNotes(async (lines) => (await draft.routes(lines)).map(noteOf))
      const earlier = draft.states[mode]
      code = new parts.CodeEditor(host, {
        text: earlier?.doc ?? parts.appended(undefined, ''),
        earlier,
        extension: [
          mode === 'lua'
            ? parts.luaLanguage(docs, EXAMPLES.lua)
            : [parts.commandLanguage(docs, EXAMPLES.commands), notes],
          parts.onSelection((has) => ([hasSelection, isScopeAsked] = [has, isScopeAsked && has]), runSelection),
        ],
        label,
        testId: 'commands-draft',
        phrases,
        onchange: (typed) => (draft.notRun[mode] = typed),
        onfile: (file) => (draft.waitingFile = file),
        onsubmit: runAllUnlessSelected,
      })
      ;[editor, hasSelection] = [{ mode, code }, !code.state.selection.main.empty]
      ahead?.handOver(code)
    })
    return () => {
      isOver = true
      ahead?.cancel()
      if (code !== undefined) draft.states[mode] = code.state
      code?.destroy()
      isScopeAsked = false
      editor = undefined
    }
  }

  function runOnCtrlEnter({ key, ctrlKey, metaKey }: KeyboardEvent) {
    if (key === 'Enter' && (ctrlKey || metaKey)) runAllUnlessSelected()
  }

  /** In many editors this key runs the selection, but a search leaves one too. So beside a selection it runs nothing. */
  function runAllUnlessSelected() {
    if (hasSelection) isScopeAsked = true
    else runAll()
  }

  function runAll() {
    void run(editor?.code.state.doc)
  }

  function runSelection() {
    if (canRunSelection) void run(editor?.code.selectedLines)
  }

  async function run(typed: Text | undefined) {
    isScopeAsked = false
    if (draft.isBusy) return app.notices.tell(text.stillRunning, '', 'warn')
    const plan = typed && (await draft.check(typed))
    if (plan === undefined) return
    // By now `connection` may be another one, and nobody would see the confirmation.
    if (isClosed) return app.notices.tell(app.messages.commands.leftEarly, '', 'warn')
    if (plan.writeCount > 0 && connection.environment === 'production') toConfirm = plan
    else await send(plan)
  }

  async function send(plan: PlanSummary) {
    const { name } = connection
    if (!(await draft.run(plan)) && isClosed) app.notices.tell(app.messages.commands.failedUnseen(name), '', 'warn')
  }

  /** The browser gives the focus back to a button, but not into the editor's shadow root. */
  function closeConfirmation() {
    toConfirm = undefined
    void tick().then(() => document.activeElement === document.body && editor?.code.focus())
  }

  $effect(() => {
    const file = draft.waitingFile
    if (file === undefined) return
    const mode = (draft.mode = /\.lua$/i.test(file.name) ? 'lua' : 'commands')
    if (editor?.mode !== mode) return
    const { code } = editor
    let isWanted = true
    void untrack(() => draft.read(file)).then((read) => {
      if (!isWanted) return
      draft.waitingFile = undefined
      if (read !== undefined) code.replace(read)
    })
    return () => (isWanted = false)
  })

  $effect(() => {
    const code = editor?.code
    void [app.messages, draft.home]
    untrack(() => code?.refresh())
  })

  $effect(() => {
    let isLatest = true
    void app.topology
    if (draft.mode === 'lua') void draft.routes().then(([route]) => isLatest && (scriptRoute = route))
    return () => (isLatest = false)
  })
</script>

<!-- It is no form, in which Enter in any field would run the commands. -->
<div class="full-column" data-testid="commands-page">
  <div class="bar">
    <div class="segmented" role="group" aria-label={text.mode}>
      {#each COMMAND_MODES as mode (mode)}
        <button
          type="button"
          aria-pressed={draft.mode === mode}
          data-testid="commands-mode-{mode}"
          onclick={() => (draft.mode = mode)}
        >
          {text.modes[mode]}
        </button>
      {/each}
    </div>
    <FileButton label={text.load} testId="commands-file" onchoose={([file]) => (draft.waitingFile = file)} />
    <button
      type="button"
      class="button primary"
      onclick={runAll}
      data-testid="commands-run"
      title="Ctrl+Enter"
      disabled={!draft.canRun}
    >
      <Icon name="play" />{draft.mode === 'commands' ? text.runAll : text.run}
    </button>
    {#if draft.mode === 'commands'}
      <button
        type="button"
        class="button"
        onclick={runSelection}
        data-testid="commands-run-selected"
        title="Ctrl+Shift+Enter"
        disabled={!draft.canRun || !canRunSelection}
      >
        {text.runSelection}
      </button>
    {/if}
    {#if draft.isBusy && draft.report !== undefined}
      <button type="button" class="button" data-testid="commands-stop" onclick={() => draft.stop()}>
        <Icon name="stop" />{text.stop}
      </button>
    {/if}
    <span class="flex-fill"></span>
    {#if primaries.length > 1 || draft.home !== undefined}
      <label class="flex-row text-small">
        {text.home}
        <select
          class="input"
          data-testid="commands-home"
          value={formatAddress(draft.home ?? primaries[0]!)}
          onchange={({ currentTarget }) => (draft.home = homes[currentTarget.selectedIndex])}
        >
          {#each homes as node (formatAddress(node))}<option value={formatAddress(node)}>
              {displayAddress(node)}
            </option>{/each}
        </select>
      </label>
    {/if}
    {#if draft.mode === 'commands'}
      <label class="flex-row text-small" title={text.goesOnHint}>
        <input type="checkbox" data-testid="commands-goes-on" bind:checked={draft.goesOn} />{text.goesOn}
      </label>
    {/if}
  </div>
  {#if draft.mode === 'lua'}
    <div class="bar">
      {#each [['keys', 'KEYS'], ['args', 'ARGV']] as const as [part, name] (part)}
        <label class="flex-row flex-fill mono">
          {name}<input
            class="input mono"
            data-testid="commands-{part}"
            placeholder={text.words}
            maxlength="65536"
            autocomplete="off"
            spellcheck="false"
            bind:value={draft.script[part]}
            onkeydown={runOnCtrlEnter}
          />
        </label>
      {/each}
      <p class={['route text-small', { 'text-bad': scriptNote?.isBad }]} data-testid="commands-route">
        {scriptNote?.text ?? '\u00a0'}
      </p>
    </div>
  {/if}
  {#if isScopeAsked}<p class="bar text-warn" role="alert" data-testid="commands-scope">
      {text.scopes[draft.mode]}
    </p>{/if}
  <div class="panes">
    {#key draft.mode}<div class="editor mono" data-editor {@attach showEditor}></div>{/key}
    <CommandResults {draft} ongoto={(line) => editor?.code.goToLine(line)} />
  </div>
  <div class="foot text-small"><DestinationLine {destination} verb={connection.readOnly ? 'reads' : 'writes'} /></div>
</div>
{#if toConfirm !== undefined}
  {const plan = $derived(toConfirm)}
  <ConfirmDialog
    title={text.confirmTitle}
    lead={text.confirmLead(formatCount(plan.writeCount), formatCount(plan.commandCount))}
    action={text.run}
    grave
    {connection}
    testId="commands-confirm"
    onclose={closeConfirmation}
    onconfirm={() => void send(draft.plan!)}
  >
    <ul class="mono text-small" aria-label={text.modes.commands} data-testid="commands-writes">
      {#each plan.firstWrites as command, at (at)}<li class="wrap-anywhere">{command}</li>{/each}
      {#if plan.writeCount > plan.firstWrites.length}<li>
          {text.moreWrites(formatCount(plan.writeCount - plan.firstWrites.length))}
        </li>{/if}
    </ul>
    <DestinationLine {destination} verb="writes" only={plan.writtenNodes} />
    {#if plan.changesOtherDatabases}<p class="text-warn">{text.otherDatabases}</p>{/if}
  </ConfirmDialog>
{/if}

<style>
  .bar {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
    padding: var(--space-2) var(--space-3);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }

  select {
    width: auto;
  }

  /* A long command must not widen the dialog. */
  ul {
    contain: inline-size;
  }

  .route {
    flex-basis: 100%;
  }

  .panes {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 3fr) minmax(0, 2fr);
    min-height: 0;
  }

  .editor {
    border-right: 1px solid var(--line);
  }

  .foot {
    padding: var(--space-1) var(--space-3);
    border-top: 1px solid var(--line);
  }
</style>
