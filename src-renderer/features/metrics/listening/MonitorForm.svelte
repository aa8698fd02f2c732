<script lang="ts">
  import { untrack } from 'svelte'
  import type { MonitorNews } from '../../../../src-main/contract/listening.ts'
  import type { ConnectionInfo, NodeLabel } from '../../../../src-main/contract/model.ts'
  import Dialog from '../../../ui/Dialog.svelte'
  import Icon from '../../../ui/Icon.svelte'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import TypedName from '../../../ui/TypedName.svelte'
  import { formatBytes, formatCount, formatExactly, formatSeconds } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getTopologies } from '../../topology/topologies.svelte.ts'
  import { getListening } from './listening.svelte.ts'
  import { whyLacking } from '../../../../src-main/shared/service/service-limits.ts'

  interface Props {
    connection: ConnectionInfo
    news: MonitorNews | undefined
    onstart: (nodeIds: string[], durationS: number) => void
    onstop: () => void
  }
  const { connection, news, onstart, onstop }: Props = $props()
  const DURATIONS_S = [10, 60, 300, 1800]
  const i18n = getLanguage()
  const topologies = getTopologies()
  const listening = getListening()
  const text = $derived(i18n.messages.listening.monitor)
  const whyNot = $derived(whyLacking(topologies.of(connection.connectionId)?.service, 'MONITOR'))
  const isRunning = $derived(news?.state === 'running')
  const statuses = $derived(new Map(news?.nodes.map((each) => [each.node.nodeId, each])))
  const members = $derived(
    topologies
      .of(connection.connectionId)
      ?.nodes.map(({ nodeId, role }) => nodeId + role)
      .join(),
  )
  let nodes = $state.raw<readonly NodeLabel[]>([])
  // The groups of a sentinel may belong to different applications.
  const groupCount = untrack(() => topologies.of(connection.connectionId)?.sentinelGroups?.length ?? 0)
  let choice = $state.raw<'primaries' | 'all' | readonly string[]>(groupCount > 1 ? [] : 'primaries')
  const chosen = $derived(
    nodes.filter(({ nodeId, role }) =>
      choice === 'primaries' ? role === 'primary' : choice === 'all' || choice.includes(nodeId),
    ),
  )
  const chosenIds = $derived(chosen.map(({ nodeId }) => nodeId))
  let durationS = $state(60)
  let isAsking = $state(false)
  let isSure = $state(false)

  $effect(() => {
    void members
    void untrack(
      async () => (nodes = (await listening.ask('monitor.nodes', { connectionId: connection.connectionId })) ?? []),
    )
  })

  function submit(event: SubmitEvent) {
    event.preventDefault()
    if (isRunning) onstop()
    else if (connection.environment === 'production') isAsking = true
    else onstart(chosenIds, durationS)
  }

  function confirm(event: SubmitEvent) {
    event.preventDefault()
    isAsking = false
    onstart(chosenIds, durationS)
  }

  function toggle(nodeId: string) {
    choice = chosenIds.includes(nodeId) ? chosenIds.filter((each) => each !== nodeId) : [...chosenIds, nodeId]
  }
</script>

<form class="part" onsubmit={submit}>
  {#if !isRunning}<p class="cost" data-testid="monitor-cost">{text.cost}</p>{/if}
  <div class="across flex-wrap">
    <label class="across">
      <span class="field-label no-wrap">{text.duration}</span>
      <select class="input" data-testid="monitor-duration" disabled={isRunning} bind:value={durationS}>
        {#each DURATIONS_S as each (each)}<option value={each}>{formatExactly(each * 1000)}</option>{/each}
      </select>
    </label>
    <button
      type="submit"
      class={['button last', { primary: !isRunning }]}
      data-testid={isRunning ? 'monitor-stop' : 'monitor-start'}
      disabled={!isRunning && (chosen.length === 0 || whyNot !== undefined)}
    >
      {#if isRunning}<Icon name="stop" />{text.stop}{:else}{text.start}{/if}
    </button>
  </div>
  {#if whyNot !== undefined}<p class="hint" data-testid="monitor-barred">{i18n.messages.render(whyNot)}</p>{/if}
  {#if news !== undefined}<p class={['hint', { warn: isRunning }]} data-testid="monitor-state" data-state={news.state}>
      {news.state === 'running' ? text.left(formatSeconds(news.leftS)) : text.ends[news.state]}
    </p>{/if}
  <div class="across">
    <h3>{text.nodes}</h3>
    {#if !isRunning}
      <div class="segmented last" role="group" aria-label={text.nodes}>
        {#each ['primaries', 'all'] as const as each (each)}<button
            type="button"
            data-testid="monitor-{each}"
            aria-pressed={choice === each}
            onclick={() => (choice = each)}
          >
            {text[each]}
          </button>{/each}
      </div>
    {/if}
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ul aria-label={text.nodes} tabindex={isRunning ? 0 : undefined}>
    {#each isRunning ? news!.nodes.map(({ node }) => node) : nodes as node (node.nodeId)}
      {const status = $derived(statuses.get(node.nodeId))}
      <li data-testid="monitor-node-{node.port}" data-state={status?.state}>
        {#if isRunning}
          <NodeTag {node} />
          <span class="hint last">{text.rates(formatCount(status!.linesPerS), formatBytes(status!.bytesPerS))}</span>
        {:else}
          <label class="across">
            <input
              type="checkbox"
              checked={chosenIds.includes(node.nodeId)}
              onchange={() => toggle(node.nodeId)}
            /><NodeTag {node} />
          </label>
          {#if status !== undefined}<span class="hint last">
              {i18n.messages.listening.list.count(formatCount(status.lineCount))}
            </span>{/if}
        {/if}
        {#if status !== undefined && status.state !== 'listening' && status.state !== 'ended'}<p class="hint warn">
            {text.states[status.state]}
            {i18n.messages.render(status.reason ?? '')}
          </p>{/if}
      </li>
    {/each}
  </ul>
  {#if chosen.some(({ role }) => role === 'replica')}<p class="hint">{text.replicasHint}</p>{/if}
</form>

{#if isAsking}
  <Dialog
    title={text.askTitle(connection.name)}
    lead={text.askLead(chosen.length, formatExactly(durationS * 1000))}
    testId="monitor-ask"
    onclose={() => (isAsking = false)}
  >
    <form class="form-stack" onsubmit={confirm}>
      <TypedName {connection} testId="monitor-typed" onjudged={(isRight) => (isSure = isRight)} />
      <div class="across">
        <button type="button" class="button last" onclick={() => (isAsking = false)}>{i18n.messages.app.cancel}</button>
        <button type="submit" class="button primary" data-testid="monitor-confirm" disabled={!isSure}>
          {text.start}
        </button>
      </div>
    </form>
  </Dialog>
{/if}

<style>
  .cost {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius);
    background: var(--warn-soft);
    font-size: var(--text-small);
  }

  select {
    width: auto;
    padding-inline: 4px;
  }

  .last {
    margin-left: auto;
  }

  ul {
    max-height: 230px;
    overflow-y: auto;
  }

  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-2);
    min-height: 26px;
  }

  li p {
    width: 100%;
  }

  input {
    accent-color: var(--accent);
  }
</style>
