<script lang="ts">
  import type { NodeLabel } from '../../../src-main/contract/model.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import NodeList from './NodeList.svelte'

  interface Props {
    text: string
    nodes?: readonly NodeLabel[]
    allCount?: number
    isWarning?: boolean
    /** The command that turns on what is off. */
    remedy?: string | undefined
    testId?: string
  }
  const { text, nodes, allCount, isWarning = false, remedy, testId = 'figures-remark' }: Props = $props()
  const i18n = getLanguage()
</script>

<div class={['text-note wrap-anywhere', { warning: isWarning }]} data-testid={testId}>
  <p>
    <span>
      {#if isWarning}<Icon name="alert" size={14} />{/if}{text}
    </span>
    {#if nodes}<NodeList {nodes} {allCount} />{/if}
  </p>
  {#if remedy}<p>
      {i18n.messages.figures.slow.turnOn}<code>{remedy}</code><CopyButton
        text={() => remedy}
        label={i18n.messages.figures.copyCommand}
      />
    </p>{/if}
</div>

<style>
  .warning {
    padding: 6px var(--space-3);
    border-radius: var(--radius);
    background: var(--warn-soft);
    color: var(--ink);
  }

  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) 0.35em;
  }

  p > span > :global(svg) {
    display: inline-block;
    margin-right: 6px;
    color: var(--warn);
    vertical-align: -2px;
  }
</style>
