<script lang="ts">
  import HealthMark from '../../ui/HealthMark.svelte'
  import Icon from '../../ui/Icon.svelte'
  import type { IconName } from '../../ui/icons.ts'
  import type { HealthShape, Tone } from '../../features/topology/node-health.ts'

  interface Props {
    name: string
    note: string
    mark: { readonly tone: Tone; readonly shape: HealthShape }
    /** CSS colour of the environment, shown at the edge. */
    environmentColor: string
    environmentName: string | undefined
    selected: boolean
    disabled?: boolean
    /** What a click does, if it does not just show the entry. */
    title?: string | undefined
    testId?: string
    noteTestId?: string
    action: { readonly icon: IconName; readonly label: string; readonly run: () => void }
    onselect: () => void
  }
  const {
    name,
    note,
    mark,
    environmentColor,
    environmentName,
    selected,
    disabled = false,
    title,
    testId,
    noteTestId,
    action,
    onselect,
  }: Props = $props()
</script>

<li class={{ selected }} style:--environment={environmentColor}>
  <button
    type="button"
    class="main"
    data-testid={testId}
    aria-current={selected ? 'true' : undefined}
    {title}
    {disabled}
    onclick={onselect}
  >
    <HealthMark {...mark} />
    <span class="words">
      <span class="name truncate" title={name}>{name}</span>
      <span class="note truncate" data-testid={noteTestId} title={note}>
        {#if environmentName}<b>{environmentName}</b>&nbsp;·&nbsp;{/if}{note}
      </span>
    </span>
  </button>
  <button type="button" class="icon-button" aria-label={action.label} title={action.label} onclick={action.run}>
    <Icon name={action.icon} size={14} />
  </button>
</li>

<style>
  li {
    position: relative;
    display: flex;
    align-items: center;
    border-radius: var(--radius);
    transition: background var(--quick);
  }

  li::before {
    content: '';
    position: absolute;
    inset: 6px auto 6px 0;
    width: 3px;
    border-radius: 2px;
    background: var(--environment);
  }

  li:hover {
    background: var(--surface-hover);
  }

  .selected,
  .selected:hover {
    background: var(--accent-soft);
  }

  .main {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 10px;
    min-width: 0;
    padding: 7px 8px 7px 12px;
    border: 0;
    border-radius: var(--radius);
    background: none;
    text-align: left;
    cursor: pointer;
  }

  .main:disabled {
    cursor: default;
  }

  .words {
    display: grid;
    min-width: 0;
  }

  .name {
    font-weight: 600;
  }

  .note {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  li:hover .note,
  li:focus-within .note,
  .selected .note {
    padding-right: 26px;
  }

  b {
    color: var(--environment);
    font-weight: 600;
  }

  /* On the second line, so that it does not cover the end of the name. Names are often addresses, which differ at the end. */
  .icon-button {
    position: absolute;
    right: 4px;
    bottom: 2px;
    opacity: 0;
  }

  li:hover .icon-button,
  li:focus-within .icon-button,
  .selected .icon-button {
    opacity: 1;
  }
</style>
