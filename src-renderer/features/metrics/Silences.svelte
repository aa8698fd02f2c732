<script lang="ts">
  import type { Silence } from '../../../src-main/contract/metrics.ts'
  import { silenceText } from './metric-words.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import Remark from './Remark.svelte'

  const { silences, nodeCount }: { silences: readonly Silence[]; nodeCount: number } = $props()
  const i18n = getLanguage()
  const byCause = $derived([...Map.groupBy(silences, (silence) => silenceText(silence, i18n.messages))])
</script>

{#each byCause as [text, group] (text)}
  <Remark {text} nodes={group.map(({ node }) => node)} allCount={nodeCount} isWarning testId="figures-silence" />
{/each}
