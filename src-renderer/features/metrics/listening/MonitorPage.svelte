<script lang="ts">
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import ShardBadge from '../../../ui/ShardBadge.svelte'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getBridge } from '../../../bridge.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getKeys } from '../../keys/keys.svelte.ts'
  import NameLink from '../../keys/sizes/NameLink.svelte'
  import TableCard from '../../keys/sizes/TableCard.svelte'
  import BesideLines from './BesideLines.svelte'
  import LineList from './LineList.svelte'
  import MonitorForm from './MonitorForm.svelte'
  import { getListening } from './listening.svelte.ts'

  const { connection }: { connection: ConnectionInfo } = $props()
  const listening = getListening()
  const i18n = getLanguage()
  const bridge = getBridge()
  const keys = getKeys()
  const text = $derived(i18n.messages.listening.monitor)
  const names = $derived(i18n.messages.sizes.columns)
  // svelte-ignore state_referenced_locally (each connection gets a page of its own)
  const { connectionId, commands: feed } = listening.feedsOf(connection.connectionId)
  const { news } = $derived(feed)
  const sample = $derived(
    news !== undefined && news.talliedCount < news.commandCount
      ? text.sample(formatCount(news.talliedCount), formatCount(news.commandCount))
      : undefined,
  )

  // No node should pay for lines that nobody sees. If the link is down, the services have stopped it themselves.
  $effect(() => () => void bridge.call('monitor.stop', { connectionId }))

  function start(nodeIds: string[], durationS: number) {
    feed.isPaused = false
    void listening.ask('monitor.start', { connectionId, nodeIds, durationS, filter: feed.filter })
  }

  function save(table: 'lines' | 'keys' | 'commands') {
    void listening.save(`monitor-${table}`, 'monitor.export', { connectionId, table, filter: feed.filter })
  }
</script>

<BesideLines>
  {#snippet side()}
    <MonitorForm {connection} {news} onstart={start} onstop={() => listening.ask('monitor.stop', { connectionId })} />
    {#if news !== undefined && news.commandCount > 0}
      <TableCard
        heading={text.keys}
        hint={news.knowsKeys ? sample : text.noKeys}
        testId="monitor-keys"
        columns={[[names.key, 'name'], [names.node], [text.uses, 'number']]}
        isEmpty={news.keys.length === 0}
        onsave={() => save('keys')}
      >
        {#each news.keys as { name, isCut, count, isExact, node }, at (at)}
          <tr>
            <td class="name"><NameLink {name} {isCut} onclick={() => keys.show(name)} /></td>
            <td title="{node.host}:{node.port}">
              <span class="across">
                <ShardBadge letter={node.shard} colorIndex={node.colorIndex} hollow={node.role === 'replica'} /><code>
                  :{node.port}
                </code>
              </span>
            </td>
            <td class="number">{isExact ? '' : '≥ '}{formatCount(count)}</td>
          </tr>
        {/each}
      </TableCard>
      <TableCard
        heading={text.commands}
        hint={sample}
        testId="monitor-commands"
        columns={[
          [text.command, 'name'],
          [text.uses, 'number'],
        ]}
        isEmpty={news.commands.length === 0}
        onsave={() => save('commands')}
      >
        {#each news.commands as { name, count, isExact }, at (at)}
          <tr>
            <td class="name"><NameLink {name} /></td>
            <td class="number">{isExact ? '' : '≥ '}{formatCount(count)}</td>
          </tr>
        {/each}
      </TableCard>
    {/if}
  {/snippet}
  <LineList
    {feed}
    label={text.lines}
    emptyTitle={text.noLines}
    emptyHint={text.noLinesHint}
    onfilter={() => listening.ask('monitor.filter', { connectionId, filter: feed.filter })}
    onclear={() => listening.ask('monitor.clear', { connectionId })}
    onsave={() => save('lines')}
  />
</BesideLines>
