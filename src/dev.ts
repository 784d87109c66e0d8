// `npm run dev`: the demo, keeping its data and restarting at every change. This file imports nothing of the program, so
// that it outlives any error there. `node --watch` does not serve: Node.js 24 on Linux loses a file that was saved by
// renaming, and 26 sends messages of its own from every worker thread, which break the reading of workbooks.
import {fork} from 'node:child_process'
import {once} from 'node:events'
import {type FSWatcher, readdirSync, statSync, watch} from 'node:fs'
import {basename, join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'

const roots = ['src', 'migrations', 'rules', 'views', 'docs'].map((name) => join(import.meta.dirname, '..', name))
const editorFile = /^[.#]|~$/
/** An editor or Git writes several files at a time. */
const settleMs = 200
/** Longer than the program waits for a running job. */
const closingMs = 12_000

const foldersIn = (root: string) =>
  readdirSync(root, {recursive: true, withFileTypes: true}).flatMap((entry) =>
    entry.isDirectory() ? join(entry.parentPath, entry.name) : [],
  )

function watchFiles(onChange: (file: string) => void): FSWatcher[] {
  const since = Date.now()
  const recursive = process.platform !== 'linux'
  return [...roots, ...(recursive ? [] : roots.flatMap(foldersIn))].map((folder) =>
    watch(folder, {recursive}, (event, name) => {
      const file = join(folder, name ?? '')
      // Windows also reports that a file was read
      const isSame = event === 'change' && (statSync(file, {throwIfNoEntry: false})?.ctimeMs ?? since) < since
      if (!isSame && !editorFile.test(basename(file))) onChange(file)
    }),
  )
}

const stopped = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')])
// npm passes on a Ctrl+C that has come from the terminal already
process.on('SIGINT', () => {})

for (;;) {
  const changed = Promise.withResolvers<string>()
  const watchers = watchFiles(changed.resolve)
  const execArgv = [`--import=${import.meta.resolve('./quick-start.js')}`]
  const demo = fork(new URL('./demo.ts', import.meta.url), ['--dev', ...process.argv.slice(2)], {execArgv})
  const ended = once(demo, 'exit').then(([code]) => code && process.stderr.write('Waiting for a change.\n'))
  void stopped.then(() => {
    // on Windows Ctrl+C has reached it, and any signal from here would kill it while it closes
    if (process.platform !== 'win32') demo.kill()
    setTimeout(() => demo.kill('SIGKILL'), closingMs)
  })
  const file = await Promise.race([changed.promise, stopped.then(() => null)])
  for (const watcher of watchers) watcher.close()
  if (file) process.stdout.write(`\nRestarting for ${file}\n`)
  if (demo.connected) demo.disconnect()
  await ended
  if (await Promise.race([stopped, pause(settleMs)])) process.exit(0)
}
