import { mount } from 'svelte'
import '@xterm/xterm/css/xterm.css'
import './ui/styles/tokens.css'
import './ui/styles/base.css'
import './ui/styles/controls.css'
import './ui/styles/utilities.css'
import AppRoot from './app/App.svelte'
import { connectBridge } from './bridge/connect-bridge.ts'
import { App } from './app/app-state.svelte.ts'
import { guardTypedLines } from './ui/typed-line.ts'
import { ignoreRepeatedInput } from './ui/repeated-input.ts'

const target = document.getElementById('app')
if (target === null) throw new Error('index.html has no #app')
ignoreRepeatedInput(document)
// Where CodeMirror finds this, it parses for 100 ms at a time unless there is input. Otherwise it keeps to the browser's idle time.
Object.defineProperty(navigator, 'scheduling', { value: undefined })

// Running the modules and building the first page are two tasks, since together they take a slow machine a tenth of a second.
setTimeout(() => {
  const app = new App(connectBridge())
  guardTypedLines(window, () =>
    app.notices.tell(app.messages.app.enterIgnored, app.messages.app.enterIgnoredHint, 'warn'),
  )
  mount(AppRoot, { target, props: { app } })
})
