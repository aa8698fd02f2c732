import { HighlightStyle } from '@codemirror/language'
import { EditorView } from '@codemirror/view'
import { tags } from '@lezer/highlight'

/* The page's colours reach into the editor's shadow root, so it follows the theme by itself. */

const CONTROL = {
  border: '1px solid var(--line-strong)',
  borderRadius: 'var(--radius-small)',
  background: 'var(--surface-raised)',
  color: 'var(--ink)',
  fontSize: 'var(--text-small)',
}

export const THEME = EditorView.theme({
  '&': { height: '100%', background: 'var(--surface-raised)', color: 'var(--ink)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'inherit', lineHeight: '1.5' },
  '.cm-content': { caretColor: 'var(--ink)' },
  '.cm-cursor': { borderLeftColor: 'var(--ink)' },
  '.cm-selectionBackground, &.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground': {
    background: 'var(--accent-soft)',
  },
  '.cm-gutters': { border: 'none', background: 'var(--surface-sunken)', color: 'var(--ink-soft)' },
  '.cm-foldPlaceholder': CONTROL,
  '.cm-panels': { borderColor: 'var(--line)', background: 'var(--surface)', color: 'var(--ink)' },
  '.cm-panel.cm-search [name=close]': { color: 'var(--ink)' },
  // A search also matches look-alikes (² for 2) and the digits of shown escapes, so replacing could change what wasn't meant.
  '.cm-search br, .cm-search [name^=replace], .cm-search [name=select]': { display: 'none' },
  '.cm-textfield': CONTROL,
  '.cm-button, .cm-button:active': CONTROL,
  '.cm-searchMatch': { background: 'var(--warn-soft)' },
  '.cm-searchMatch-selected': { background: 'var(--warn-soft)', outline: '1px solid var(--warn)' },
  '&.cm-focused .cm-matchingBracket': { background: 'var(--accent-soft)' },
  '.cm-specialChar': { color: 'var(--bad)' },
  '.cm-placeholder': { color: 'var(--ink-faint)' },
  '.cm-tooltip': CONTROL,
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { maxWidth: '420px', fontFamily: 'inherit' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--accent-soft)', color: 'var(--ink)' },
  '.cm-completionDetail': { color: 'var(--ink-soft)', fontStyle: 'normal' },
  '.cm-line-note': { marginLeft: '2ch', color: 'var(--ink-faint)', fontFamily: 'var(--sans)', userSelect: 'none' },
  '.cm-line-note.bad': { color: 'var(--bad)' },
  '.cm-escape': { textDecoration: 'underline dotted' },
})

export const HIGHLIGHTS = HighlightStyle.define([
  { tag: tags.comment, color: 'var(--ink-faint)' },
  { tag: [tags.propertyName, tags.keyword], color: 'var(--accent-strong)' },
  { tag: tags.number, color: 'var(--redirect)' },
  { tag: [tags.bool, tags.null], color: 'var(--ask)' },
])
