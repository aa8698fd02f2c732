#!/usr/bin/env node
/*
 * Stands in for Electron's binary where that can't be had: it ends as Electron does when no window can open, with the same words on standard
 * error. ELECTRON_STAND_IN names the case. It opens no window; test/e2e/desktop/desktop.test.ts runs the real one where there is one.
 */
const log = (line) => process.stderr.write(`[4711:0820/120000.000000:${line}\n`)

const CASES = {
  opens() {
    // The first signal starts a clean end. A second one meets no handler any more, and kills.
    const signals = ['SIGINT', 'SIGTERM', 'SIGHUP']
    const end = () => {
      for (const signal of signals) process.removeAllListeners(signal)
      setTimeout(() => process.stdout.write('all sandboxes have stopped\n', () => process.exit(0)), 500)
    }
    for (const signal of signals) process.on(signal, end)
    setInterval(() => undefined, 1_000)
    // Last, because whoever reads it may send a signal at once.
    process.stdout.write(`a window opens: ${process.argv.slice(3).join(' ')}\n`)
  },
  'may not isolate'() {
    log(
      `FATAL:sandbox/linux/suid/client/setuid_sandbox_host.cc:166] The SUID sandbox helper binary was found, but is not configured correctly. Rather than run without sandboxing I'm aborting now. You need to make sure that ${import.meta.dirname}/chrome-sandbox is owned by root and has mode 4755.`,
    )
    process.kill(process.pid, 'SIGTRAP')
  },
  'stale X11 display'() {
    log('ERROR:ui/ozone/platform/x11/ozone_platform_x11.cc:250] Missing X server or $DISPLAY')
    log('ERROR:ui/aura/env.cc:257] The platform failed to initialize.  Exiting.')
    process.kill(process.pid, 'SIGSEGV')
  },
  'stale Wayland display, hangs'() {
    log(
      'ERROR:ui/ozone/platform/wayland/host/wayland_connection.cc:202] Failed to connect to Wayland display: No such file or directory (2)',
    )
    log('ERROR:ui/ozone/platform/wayland/ozone_platform_wayland.cc:282] Failed to initialize Wayland platform')
    log('ERROR:ui/aura/env.cc:246] The platform failed to initialize.  Exiting.')
    setInterval(() => undefined, 1_000)
  },
  'missing library'() {
    process.stderr.write(
      `${process.argv[1]}: error while loading shared libraries: libnss3.so: cannot open shared object file: No such file or directory\n`,
    )
    process.exitCode = 127
  },
  'unknown failure'() {
    log('FATAL:content/browser/sandbox_host_linux.cc:41] Check failed: . shutdown: Operation not permitted (1)')
    process.kill(process.pid, 'SIGTRAP')
  },
}

if (process.env.ELECTRON_RUN_AS_NODE === undefined) CASES[process.env.ELECTRON_STAND_IN]()
else {
  process.stderr.write("Error [ERR_MODULE_NOT_FOUND]: Cannot find package 'electron' imported from main.js\n")
  process.exitCode = 1
}
