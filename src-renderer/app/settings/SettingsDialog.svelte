<script lang="ts">
  import Dialog from '../../ui/Dialog.svelte'
  import Term from '../../ui/Term.svelte'
  import { getApp } from '../app-state.svelte.ts'
  import { DEFAULT_PREFERENCES, prefer, type Preferences, preferencesOf } from '../preferences.ts'
  import { isSeparator, LONGEST_SEPARATOR } from './settings.svelte.ts'
  import SettingChoice from './SettingChoice.svelte'

  const app = getApp()
  const id = $props.id()
  const text = $derived(app.messages.settings)
  const now = $derived(preferencesOf(app))
  /** What was chosen before the defaults came back, until something else is chosen. */
  let beforeReset = $state.raw<Preferences | undefined>(undefined)
  let separator = $state(app.settings.separator)

  function change(changed: Partial<Preferences>) {
    beforeReset = undefined
    prefer({ ...now, ...changed }, app)
  }

  function resetOrUndo() {
    const wanted = beforeReset ?? DEFAULT_PREFERENCES
    beforeReset = beforeReset === undefined ? now : undefined
    prefer(wanted, app)
    separator = wanted.separator
  }
</script>

<Dialog title={text.title} lead={text.lead} testId="settings" wide onclose={() => app.layout.closeDialog()}>
  <div class="rows">
    <span class="name">{text.theme}</span>
    <div>
      <SettingChoice
        label={text.theme}
        names={app.messages.top.themes}
        chosen={now.theme}
        testId="settings-theme"
        onchoose={(theme) => change({ theme })}
      />
    </div>

    <span class="name">{text.language}</span>
    <div>
      <SettingChoice
        label={text.language}
        names={{ system: app.messages.top.themes.system, en: 'English', 'zh-CN': '简体中文' }}
        chosen={now.language}
        testId="settings-language"
        onchoose={(language) => change({ language })}
      />
    </div>

    <span class="name">{text.panels}</span>
    <div class="checks">
      <label class="check">
        <input
          type="checkbox"
          checked={now.inspectorWanted}
          onchange={({ currentTarget }) => change({ inspectorWanted: currentTarget.checked })}
        />{text.inspector}
      </label>
      <label class="check">
        <input
          type="checkbox"
          data-testid="settings-time-line"
          checked={now.timeLineShown}
          onchange={({ currentTarget }) => change({ timeLineShown: currentTarget.checked })}
        />{text.timeLine}
      </label>
    </div>

    <span class="name"><Term term="scan" text={text.scanSpeed} /></span>
    <div>
      <SettingChoice
        label={text.scanSpeed}
        names={text.speeds}
        chosen={now.scanSpeed}
        testId="settings-speed"
        onchoose={(scanSpeed) => change({ scanSpeed })}
      />
      <p data-testid="settings-speed-hint">{text.speedHints[now.scanSpeed]}</p>
    </div>

    <label class="name" for="{id}-separator">{text.separator}</label>
    <div>
      <input
        id="{id}-separator"
        class="input mono"
        data-testid="settings-separator"
        spellcheck="false"
        autocomplete="off"
        aria-invalid={!isSeparator(separator)}
        aria-describedby="{id}-hint"
        bind:value={separator}
        oninput={({ currentTarget }) => change({ separator: currentTarget.value })}
      />
      <p id="{id}-hint" class={{ problem: !isSeparator(separator) }}>
        {isSeparator(separator)
          ? text.separatorHint(['user', '42', 'cart'].join(separator))
          : text.separatorInvalid(LONGEST_SEPARATOR, now.separator)}
      </p>
    </div>
  </div>
  <footer>
    <button type="button" class="button" data-testid="settings-reset" onclick={resetOrUndo}>
      {beforeReset === undefined ? text.reset : text.undo}
    </button>
    <p role="status">{beforeReset === undefined ? text.resetHint : text.wasReset}</p>
    <button type="button" class="button primary" onclick={() => app.layout.closeDialog()}>{text.done}</button>
  </footer>
</Dialog>

<style>
  .rows {
    display: grid;
    grid-template-columns: 140px minmax(0, 1fr);
    gap: var(--space-4);
  }

  .name {
    padding-top: 4px;
    font-weight: 600;
  }

  .checks {
    display: grid;
    gap: 6px;
    padding-top: 4px;
  }

  .check {
    color: var(--ink);
    font-size: var(--text-body);
  }

  .input {
    width: 110px;
  }

  p {
    font-size: var(--text-small);
  }

  p:not(.problem) {
    color: var(--ink-soft);
  }

  .rows p {
    margin-top: 6px;
  }

  footer {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    padding-top: var(--space-4);
    border-top: 1px solid var(--line);
  }

  footer p {
    flex: 1;
  }
</style>
