<script lang="ts">
  import CopyButton from '../../ui/CopyButton.svelte'
  import Failure from '../../ui/Failure.svelte'
  import FileButton from '../../ui/FileButton.svelte'
  import { readTextFile } from '../../ui/read-text-file.ts'
  import { saveTextFile } from '../../ui/save-text-file.ts'
  import { inLanguage } from './drill-words.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getDrills } from './drills.svelte.ts'

  /* The drills to choose from, and the file behind the chosen one. */
  const drills = getDrills()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.drills.drill)
  const MAX_CHARS = 100_000
  const MAX_BYTES_A_CHAR = 4
  const listings = $derived([...drills.builtIn, ...(drills.own === undefined ? [] : [drills.own])])
  const chosen = $derived(drills.chosen)
  let isYamlShown = $state(false)

  async function open(file: File) {
    const yaml = file.size > MAX_CHARS * MAX_BYTES_A_CHAR ? undefined : await readTextFile(file)
    if (yaml === undefined || yaml.length > MAX_CHARS)
      drills.fileFailure = { name: file.name, code: 'REFUSED', message: text.tooLarge }
    else await drills.read(file.name, yaml)
  }
</script>

<fieldset aria-label={text.choice}>
  {#each listings as listing, index (index)}
    {const isOwn = $derived(listing === drills.own)}
    <label class={['check wrap-anywhere', { chosen: listing === chosen }]}>
      <input
        type="radio"
        name="drill"
        data-testid="drill-choice-{isOwn ? 'own' : listing.name}"
        checked={listing === chosen}
        onchange={() => (drills.chosen = listing)}
      />
      <span>
        <strong>{inLanguage(listing.title, i18n.tag)}</strong><br />{isOwn ? `${text.yours} · ` : ''}{text.steps(
          listing.stepCount,
        )}
      </span>
    </label>
  {/each}
</fieldset>
{#if chosen?.about !== undefined}<p class="wrap-anywhere" data-testid="drill-about">
    {inLanguage(chosen.about, i18n.tag)}
  </p>{/if}
<div class="flex-row flex-wrap">
  <FileButton label={text.open} testId="drill-file" onchoose={([file]) => void open(file!)} />
  {#if chosen !== undefined}
    <button
      type="button"
      class="button quiet"
      data-testid="drill-yaml-toggle"
      aria-expanded={isYamlShown}
      onclick={() => (isYamlShown = !isYamlShown)}
    >
      {text.yaml}
    </button>
    <button
      type="button"
      class="button quiet"
      data-testid="drill-save"
      onclick={() => saveTextFile(`${chosen.name || 'drill'}.yaml`, chosen.yaml, 'application/yaml')}
    >
      {text.save}
    </button>
    {#if isYamlShown}<CopyButton text={() => chosen.yaml} label={i18n.messages.app.copy} showLabel />{/if}
  {/if}
</div>
{#if drills.fileFailure !== undefined}
  <div class="wrap-anywhere" data-testid="drill-file-failure">
    <strong class="mono">{drills.fileFailure.name}</strong><Failure failure={drills.fileFailure} />
  </div>
{/if}
{#if isYamlShown && chosen !== undefined}<textarea
    readonly
    class="input mono"
    wrap="off"
    rows="14"
    aria-label="YAML"
    data-testid="drill-yaml"
    value={chosen.yaml}></textarea>{/if}

<style>
  fieldset {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(176px, 1fr));
    gap: var(--space-2);
    margin: 0;
    padding: 0;
    border: 0;
  }

  label {
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    background: var(--surface);
  }

  .chosen {
    border-color: var(--accent);
    background: var(--accent-soft);
  }

  textarea {
    font-family: var(--mono);
    font-size: var(--text-small);
    resize: vertical;
  }
</style>
