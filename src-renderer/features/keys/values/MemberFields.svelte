<script lang="ts">
  import type { NewMember } from '../../../../src-main/contract/values.ts'
  import Icon from '../../../ui/Icon.svelte'
  import type { MemberForm } from './member-form.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import NamePreview from './NamePreview.svelte'

  // eslint-disable-next-line prefer-const -- a prop that is bound needs `let`, and all props stand in one declaration
  let { type, form = $bindable() }: { type: NewMember['type']; form: MemberForm } = $props()
  const i18n = getLanguage()
  const words = $derived(i18n.messages.values)
  const MAX_FIELDS = 100
</script>

{#if type === 'stream'}
  <label class="field">
    <span>{words.id}</span><input
      class="input mono"
      name="id"
      bind:value={form.id}
      placeholder={words.idHint}
      pattern={String.raw`\*|\d{1,20}(-(\d{1,20}|\*))?`}
      autocomplete="off"
    />
  </label>
  {#each form.fields as field, at (field)}
    <div class="pair">
      <label class="field">
        <span>{words.field}</span><input
          class="input mono"
          name="field"
          bind:value={field.name}
          required
          autocomplete="off"
          spellcheck="false"
        />
      </label>
      <label class="field">
        <span>{words.value}</span><textarea
          class="input mono"
          name="value"
          rows="1"
          bind:value={field.text}
          spellcheck="false"></textarea>
      </label>
      <button
        type="button"
        class="icon-button"
        aria-label={words.removeField}
        title={words.removeField}
        disabled={form.fields.length === 1}
        onclick={() => form.fields.splice(at, 1)}
      >
        <Icon name="minus" size={14} />
      </button>
    </div>
    <NamePreview typed={field.name} />
  {/each}
  <div>
    <button
      type="button"
      class="button"
      disabled={form.fields.length >= MAX_FIELDS}
      onclick={() => form.fields.push({ name: '', text: '' })}
    >
      <Icon name="plus" size={14} />{words.anotherField}
    </button>
  </div>
{:else}
  {#if type === 'hash'}<label class="field">
      <span>{words.field}</span><input
        class="input mono"
        name="field"
        bind:value={form.fields[0]!.name}
        required
        autocomplete="off"
        spellcheck="false"
      />
    </label><NamePreview typed={form.fields[0]!.name} />{/if}
  <label class="field">
    <span>{type === 'set' || type === 'zset' ? words.member : words.value}</span><textarea
      class="input mono"
      name="value"
      rows="4"
      bind:value={form.fields[0]!.text}
      spellcheck="false"></textarea>
  </label>
{/if}
<div class="form-row">
  <label class="field">
    <span>{words.typedAs}</span>
    <select class="input" name="as" bind:value={form.as}>
      {#each ['text', 'json', 'exact'] as const as each (each)}<option value={each}>
          {words.formats[each]}
        </option>{/each}
    </select>
  </label>
  {#if type === 'zset'}
    <label class="field">
      <span>{words.score}</span><input
        class="input mono"
        name="score"
        bind:value={form.score}
        required
        autocomplete="off"
      />
    </label>
  {:else if type === 'list'}
    <label class="field">
      <span>{words.where}</span><select class="input" name="end" bind:value={form.end}>
        <option value="tail">{words.atTail}</option><option value="head">{words.atHead}</option>
      </select>
    </label>
  {/if}
</div>
{#if form.as === 'exact'}<p class="value-faint">{words.exactHint}</p>{/if}

<style>
  .pair {
    display: grid;
    grid-template-columns: 2fr 3fr auto;
    align-items: end;
    gap: var(--space-2);
  }

  textarea {
    resize: vertical;
  }
</style>
