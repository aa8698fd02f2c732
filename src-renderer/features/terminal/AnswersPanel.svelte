<script lang="ts">
  import type { Answers } from '../../../src-main/contract/model.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { answersAsText, differingCount, isSingleValue, shownRows, startsWithDifferences } from './answers-view.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import AnswerList from './AnswerList.svelte'
  import AnswerTable from './AnswerTable.svelte'

  const { answers, connectionId, onclose }: { answers: Answers; connectionId: string; onclose: () => void } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.answers)
  let chosen = $state.raw<{ answers: Answers; only: boolean } | undefined>(undefined)
  const single = $derived(isSingleValue(answers))
  const differing = $derived(differingCount(answers))
  const only = $derived(chosen?.answers === answers ? chosen.only : startsWithDifferences(answers))
  const rows = $derived(shownRows(answers, only && !single))
  const verdict = $derived(
    differing === 0
      ? text.same(answers.nodes.length)
      : single
        ? text.differ(answers.nodes.length)
        : text.differing(answers.nodes.length, differing, answers.rows.length),
  )
</script>

<section aria-label={text.label(answers.command)} data-testid="answers">
  <header>
    <div class="what">
      <strong class="mono truncate">{answers.command}</strong>
      <span class={{ differs: differing > 0 }}>
        {i18n.messages.terminalTools.targets[answers.target]}{i18n.messages.app.colon}{verdict}
      </span>
    </div>
    {#if !single}
      <label class="only">
        <input
          type="checkbox"
          data-testid="answers-only"
          checked={only}
          onchange={(event) => (chosen = { answers, only: event.currentTarget.checked })}
        />{text.only}
      </label>
    {/if}
    <CopyButton text={() => answersAsText(answers)} label={text.copy} />
    <button
      type="button"
      class="icon-button"
      aria-label={text.close}
      title={text.close}
      data-testid="answers-close"
      onclick={onclose}
    >
      <Icon name="close" size={14} />
    </button>
  </header>
  <!-- Focusable, so that the keyboard can scroll it. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll" tabindex="0" role="region" aria-label={text.label(answers.command)}>
    {#if rows.length === 0}<p class="none">{text.none}</p>
    {:else if single}<AnswerList {answers} {connectionId} />
    {:else}<AnswerTable {answers} {rows} {connectionId} />{/if}
    {#if answers.cutRowCount > 0}<p class="none">{text.cut(answers.cutRowCount)}</p>{/if}
  </div>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    background: var(--surface);
  }

  header {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-2);
    padding: 4px var(--space-2) 4px var(--space-3);
    border-bottom: 1px solid var(--line);
  }

  .what {
    display: grid;
    flex: 1;
    min-width: 0;
    font-size: var(--text-small);
  }

  .what span {
    color: var(--ink-soft);
  }

  .what .differs {
    color: var(--warn);
    font-weight: 500;
  }

  .only {
    display: flex;
    align-items: center;
    gap: 4px;
    color: var(--ink-soft);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  .only input {
    accent-color: var(--accent);
  }

  .scroll {
    flex: 1;
    min-height: 0;
    overflow: auto;
  }

  .scroll:focus-visible {
    outline-offset: -2px;
  }

  .none {
    padding: var(--space-3);
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
