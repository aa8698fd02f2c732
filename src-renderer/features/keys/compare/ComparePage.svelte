<script lang="ts">
  import { untrack } from 'svelte'
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import { MAX_WAIT_S } from '../../../../src-main/shared/compare-defaults.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import EmptyState from '../../../ui/EmptyState.svelte'
  import JobPage from '../JobPage.svelte'
  import SampleOptions from '../SampleOptions.svelte'
  import StartButton from '../StartButton.svelte'
  import CompareResult from './CompareResult.svelte'
  import OtherSide from './OtherSide.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const FILE = ''
  const app = getApp()
  const { comparing, connections } = app
  const text = $derived(app.messages.comparing)
  const report = $derived(comparing.report.value)
  const isRunning = $derived(report?.state === 'running')

  $effect(() => untrack(() => comparing.watch()))

  // Another connection is the likeliest other side.
  $effect(() => {
    const ids = connections.list.map(({ connectionId }) => connectionId)
    const hereId = connection.connectionId
    untrack(() => {
      const otherId = comparing.other?.connectionId
      const isChosen = otherId === undefined ? comparing.path !== '' : ids.includes(otherId) && otherId !== hereId
      if (!isChosen) chooseOther(ids.find((id) => id !== hereId) ?? FILE)
    })
  })

  function chooseOther(connectionId: string) {
    comparing.other = connectionId === FILE ? undefined : connections.addressOf(connectionId)
    if (connectionId === connection.connectionId) comparing.allDatabases = false
  }
</script>

{#snippet empty()}<EmptyState icon="list" title={text.empty} hint={text.emptyHint} />{/snippet}

<JobPage
  onsubmit={() => void (isRunning ? comparing.stop() : comparing.start(connections.addressOf(connection.connectionId)))}
  empty={report === undefined ? empty : undefined}
>
  {#snippet fields()}
    <div class="line">
      <select class="input" data-testid="compare-role" aria-label={text.role} bind:value={comparing.isSourceHere}>
        <option value={true}>{text.asSource}</option>
        <option value={false}>{text.asTarget}</option>
      </select>
      <select
        class="input"
        data-testid="compare-other"
        aria-label={text.other}
        bind:value={() => comparing.other?.connectionId ?? FILE, chooseOther}
      >
        {#each connections.list as { connectionId, name } (connectionId)}<option value={connectionId}>
            {name}
          </option>{/each}
        <option value={FILE}>{text.file}</option>
      </select>
      {#if comparing.other === undefined}
        <input
          class="input mono text"
          data-testid="compare-path"
          aria-label={text.path}
          placeholder={text.path}
          maxlength="4096"
          autocomplete="off"
          spellcheck="false"
          bind:value={comparing.path}
        />
      {:else}
        <OtherSide other={comparing.other} />
      {/if}
      <StartButton
        label={text.start}
        {isRunning}
        isValid={comparing.other !== undefined || comparing.path.trim() !== ''}
        testId="compare"
      />
    </div>
    <div class="line">
      <input
        class="input mono text"
        data-testid="compare-pattern"
        aria-label={app.messages.keys.filter.pattern}
        placeholder={app.messages.keys.filter.patternExample}
        maxlength="4096"
        autocomplete="off"
        spellcheck="false"
        bind:value={comparing.pattern}
      />
      <select class="input" data-testid="compare-extent" aria-label={text.extent} bind:value={comparing.extent}>
        <SampleOptions />
        <option value="counts">{text.countsOnly}</option>
      </select>
      <label class="check">
        <input
          type="checkbox"
          data-testid="compare-all-databases"
          bind:checked={comparing.allDatabases}
        />{text.allDatabases}
      </label>
      <label class="check">
        <input
          type="checkbox"
          disabled={comparing.extent === 'counts'}
          bind:checked={comparing.withFunctions}
        />{text.functions}
      </label>
      <label class="flex-row no-wrap" title={text.lagHint}>
        {text.lag}
        <input
          class="input lag"
          type="number"
          data-testid="compare-lag"
          min="0"
          max={MAX_WAIT_S}
          required
          bind:value={comparing.lagS}
        />
      </label>
    </div>
  {/snippet}
  {#if report !== undefined}<CompareResult {report} />{/if}
</JobPage>

<style>
  .line {
    display: flex;
    flex: 1 0 100%;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
  }

  .line :global(.input) {
    width: auto;
    max-width: 100%;
  }

  .line :global(.button) {
    margin-left: auto;
  }

  .text {
    flex: 1 1 160px;
    min-width: 0;
  }

  .line .lag {
    width: 72px;
  }
</style>
