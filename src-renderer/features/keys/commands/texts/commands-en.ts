import { plural } from '../../../../../src-main/shared/plural.ts'

export const commandsEn = {
  commands: {
    mode: 'What to run',
    modes: { commands: 'Commands', lua: 'Lua script' },
    load: 'Open a file…',
    home: 'Keyless commands go to',
    goesOn: 'Go on after errors',
    goesOnHint: 'Commands are then sent in pipelines, which is much faster.',
    run: 'Run',
    runAll: 'Run all',
    scopes: {
      commands: 'Nothing ran, since some text is selected. Choose Run all, or Run selected lines (Ctrl+Shift+Enter).',
      lua: 'Nothing ran, since some text is selected. A script only runs as a whole: choose Run.',
    },
    stillRunning: 'This did not run: the commands before it have not ended.',
    failedUnseen: (name: string) => `Not all commands for ${name} succeeded. Their report is in Keys › Run commands.`,
    leftEarly: 'No command ran, since you left the page while they were checked.',
    runSelection: 'Run selected lines',
    stop: 'Stop',
    words: 'Separated by blanks',
    confirmTitle: 'Run this in production?',
    confirmLead: (writes: string, all: string) => `Commands that may change something: ${writes} of ${all}.`,
    moreWrites: (count: string) => `… and ${count} more with the same commands.`,
    otherDatabases:
      'This may also change another database or server, as FLUSHALL, MOVE, MIGRATE or a script with SELECT does.',
    results: 'Results',
    empty: 'Nothing run yet',
    hints: {
      commands:
        'One command a line, as in redis-cli. Tab completes a name. Ctrl+Enter runs all lines, and Ctrl+Shift+Enter the selected ones.',
      lua: 'The script runs at the node of its keys. Tab completes a name, and Ctrl+Enter runs it.',
    },
    problems: (count: string) => `Nothing was sent. Fix ${plural(count, 'line')} first.`,
    line: (line: number) => `Line ${line}`,
    answered: (count: string, all: string) => `${count} of ${all} ran without an error.`,
    running: (count: string, all: string) => `Running: ${count} of ${all} answered.`,
    failed: (count: string) => `${count} failed.`,
    unknown: (count: string) => `${count} got no answer, and may have run.`,
    notSent: (count: string) => `${count} not sent.`,
    stoppedBefore: (line: number) => `Stopped before line ${line}.`,
    outcomes: { unknown: 'May have run', unsent: 'Not sent' },
    unlisted: (count: string) => `Replies not shown: ${count}.`,
    mayStillRun:
      'A script that gets no answer may still be running, and blocks its node. SCRIPT KILL in the terminal ends one that has not written.',
    cutOff: 'The window lost touch with this run, so more commands may have run than it shows.',
  },
}
