<script lang="ts">
  import type { Difference, Differences } from '../../../src-main/contract/metrics.ts'
  import type { ConnectionInfo, NodeLabel } from '../../../src-main/contract/model.ts'
  import type { Column } from './metric-table.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { cutText } from './columns.ts'
  import Remark from './Remark.svelte'
  import ReportPage from './ReportPage.svelte'

  /** One value of something that differs. */
  interface Row {
    readonly difference: Difference
    readonly value: string
    /** Stands for a value that is secret or not there. */
    readonly instead: string | undefined
    readonly nodes: readonly NodeLabel[]
  }

  const { connection }: { connection: ConnectionInfo } = $props()
  const i18n = getLanguage()
  const bridge = getBridge()
  const text = $derived(i18n.messages.figures.differences)
  /** Passwords come with the users. */
  const AREAS = ['version', 'config', 'user', 'function', 'module'] as const
  let showsExpected = $state(false)
  const columns = $derived<Column<Row>[]>([
    {
      id: 'area',
      title: text.area,
      kind: 'words',
      of: ({ difference }) => text.areas[difference.area],
      isOfGroup: true,
    },
    {
      id: 'name',
      title: text.name,
      kind: 'exact',
      of: ({ difference }) => difference.name,
      isOfGroup: true,
      mark: ({ difference: { nature } }) => (nature === 'differs' ? undefined : text.natures[nature]),
    },
    { id: 'value', title: text.value, kind: 'exact', of: ({ value }) => value, mark: ({ instead }) => instead },
    { id: 'nodes', title: text.nodes, kind: 'nodes', of: ({ nodes }) => nodes },
  ])

  function rowsOf(difference: Difference, nodes: readonly NodeLabel[]): Row[] {
    let secretCount = 0
    return difference.groups.map(({ kind, text: value, places }) => ({
      difference,
      value,
      nodes: places.map((place) => nodes[place]!),
      instead: kind === 'hidden' ? text.hidden(++secretCount) : kind === 'absent' ? text.absent : undefined,
    }))
  }

  function summaryOf({ toldCounts, nodeCount }: Differences): string {
    const compared = AREAS.filter((area) => toldCounts[area] >= 2)
    const missed = AREAS.filter((area) => toldCounts[area] < 2)
    return [
      text.compared(
        compared.map((area) =>
          toldCounts[area] < nodeCount ? text.onSome(text.allOf[area], toldCounts[area], nodeCount) : text.allOf[area],
        ),
      ),
      ...(missed.length > 0 ? [text.notCompared(missed.map((area) => text.allOf[area]))] : []),
      ...(compared.includes('config') ? [text.expected] : []),
    ].join(' ')
  }

  function emptyText(found: Differences): string {
    if (found.comparedCount === 0) return text.alone
    if (AREAS.some((area) => found.toldCounts[area] < found.nodeCount)) return text.emptyInPart
    return found.rows.length > 0 ? text.emptyExpected : text.empty
  }

  const read = (found: Differences) => ({
    nodes: found.nodes,
    rows: found.rows
      .filter(({ nature }) => showsExpected || nature === 'differs')
      .flatMap((difference) => rowsOf(difference, found.nodes)),
    cut: cutText([found], text.cut),
    empty: emptyText(found),
  })
</script>

<ReportPage
  page="differences"
  ask={() => bridge.call('figures.differences', { connectionId: connection.connectionId })}
  {read}
  {columns}
  groupOf={({ difference }) => difference}
>
  {#snippet tools({ rows })}
    {const expectedCount = $derived(rows.filter(({ nature }) => nature !== 'differs').length)}
    {#if expectedCount > 0}<label class="check">
        <input type="checkbox" data-testid="figures-expected" bind:checked={showsExpected} />{text.showExpected(
          expectedCount,
        )}
      </label>{/if}
  {/snippet}
  {#snippet remarks(found)}
    {#if found.comparedCount > 0}<Remark text={summaryOf(found)} testId="figures-compared" />{/if}
  {/snippet}
</ReportPage>
