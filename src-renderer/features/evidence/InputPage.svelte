<script lang="ts">
  import { formatBytes } from '../../../src-main/shared/format.ts'
  import { getLayout } from '../../app/layout.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import FileButton from '../../ui/FileButton.svelte'
  import HealthMark from '../../ui/HealthMark.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { getEvidence } from './evidence.svelte.ts'
  import { pickedInputs } from './inputs.ts'

  const evidence = getEvidence()
  const layout = getLayout()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.evidence)
  const isReading = $derived(evidence.reading !== undefined)
  const canRead = $derived(/\S/.test(evidence.draft) && !isReading)
  const pick = (files: readonly File[]) => void evidence.add(pickedInputs(files))

  function readOnEnter({ key, ctrlKey, metaKey }: KeyboardEvent) {
    if (key === 'Enter' && (ctrlKey || metaKey) && canRead) void evidence.addDraft()
  }

  /** A file can be opened again, but a paste may be the only copy. */
  function remove(name: string, content: Blob) {
    const run = () => void evidence.remove(name)
    if (content instanceof File) run()
    else layout.confirm({ title: text.remove(name), lead: text.notKept, action: text.removeAction, run })
  }

  function clear() {
    layout.confirm({ title: text.clear, lead: text.notKept, action: text.removeAction, run: () => evidence.clear() })
  }
</script>

<div class="stack-4">
  <header class="stack-1">
    <h2>{text.open}</h2>
    <p class="text-soft">{text.lead}</p>
  </header>
  <label class="field">
    <span>{evidence.report === undefined ? text.paste : text.pasteMore}</span>
    <textarea
      class="input"
      name="evidence"
      rows={evidence.report === undefined ? 14 : 6}
      spellcheck="false"
      autocomplete="off"
      placeholder="10.0.0.1:6379> cluster nodes"
      data-testid="evidence-paste"
      bind:value={evidence.draft}
      onkeydown={readOnEnter}></textarea>
  </label>
  <div class="flex-row flex-wrap">
    <button
      type="button"
      class="button primary"
      data-testid="evidence-read"
      disabled={!canRead}
      onclick={() => void evidence.addDraft()}
    >
      {text.diagnose}
    </button>
    <FileButton label={i18n.messages.fileReview.files} kind="files" testId="evidence-files" onchoose={pick} />
    <FileButton label={i18n.messages.fileReview.folder} kind="folder" testId="evidence-folder" onchoose={pick} />
    {#if evidence.report === undefined}
      <button
        type="button"
        class="button"
        data-testid="evidence-example"
        disabled={isReading}
        onclick={() => void evidence.showExample()}
      >
        {i18n.messages.fileReview.example}
      </button>
    {/if}
  </div>
  {#if evidence.report !== undefined}
    <section>
      <div class="flex-row">
        <h3 class="eyebrow flex-fill">{text.read}</h3>
        <button type="button" class="icon-button" data-testid="evidence-clear" onclick={clear}>{text.clear}</button>
      </div>
      <ul>
        {#each evidence.report.read as { name, text: summary, isUsed }, index (index)}
          {const input = $derived(evidence.inputs[index]!)}
          <li class="flex-row" data-testid="evidence-input" data-used={isUsed}>
            <HealthMark tone={isUsed ? 'ok' : 'warn'} shape={isUsed ? 'check' : 'bang'} />
            <div class="flex-fill wrap-anywhere">
              <strong>{name}</strong>
              <p class="text-note">{i18n.messages.render(summary)}</p>
            </div>
            <span class="text-note no-wrap">{formatBytes(input.content.size)}</span>
            <button
              type="button"
              class="icon-button"
              aria-label={text.remove(name)}
              title={text.remove(name)}
              disabled={isReading}
              onclick={() => remove(input.name, input.content)}
            >
              <Icon name="trash" size={14} />
            </button>
          </li>
        {/each}
      </ul>
    </section>
  {/if}
</div>

<style>
  textarea {
    font-family: var(--mono);
    font-size: var(--text-small);
    line-height: 1.6;
    white-space: pre;
    resize: vertical;
  }

  li {
    padding: var(--space-2) 0;
    border-top: 1px solid var(--line);
  }
</style>
