<script lang="ts">
  import type { Environment } from '../../../src-main/contract/model.ts'
  import HealthMark from '../../ui/HealthMark.svelte'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  /** A saved connection or a sandbox that is not open. Nothing is asked of it, so its health is unknown. */
  interface Props {
    name: string
    note: string
    environment?: Environment
    action: string
    open: () => Promise<void>
  }
  const { name, note, environment = 'none', action, open }: Props = $props()
  const i18n = getLanguage()
  let isOpening = $state(false)
  const shownAction = $derived(isOpening ? i18n.messages.saved.opening : action)

  async function run() {
    isOpening = true
    await open()
    isOpening = false
  }
</script>

<li data-testid="home-resting">
  <HealthMark tone="muted" shape="question" />
  <span class="words">
    <strong class="truncate" title={name}>{name}</strong>
    <small class="truncate text-note" title={note}>
      {#if environment !== 'none'}<b style:color="var(--environment-{environment})">
          {i18n.messages.rail.environments[environment]}
        </b>&nbsp;·&nbsp;{/if}{note}
    </small>
  </span>
  <button
    type="button"
    class="button"
    aria-label="{shownAction}{i18n.messages.app.colon}{name}"
    disabled={isOpening}
    onclick={() => void run()}
  >
    {shownAction}
  </button>
</li>

<style>
  li {
    display: flex;
    align-items: center;
    gap: 10px;
    padding: var(--space-2) var(--space-3) var(--space-2) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-large);
    background: var(--surface);
  }

  .words {
    display: grid;
    flex: 1;
    min-width: 0;
  }
</style>
