// `npm run dev`: runs the demo with persistent data, and restarts it on every file change. This file imports no
// application code, so that it survives any error there. `node --watch` is unsuitable, because it sends its own
// messages from every worker thread, which break the reading of workbooks.
import {fork} from 'node:child_process'
import {once} from 'node:events'
import {type FSWatcher, readdirSync, statSync, watch} from 'node:fs'
import {basename, join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'

const roots = ['src', 'migrations', 'rules', 'views', 'docs'].map((name) => join(import.meta.dirname, '..', name))
const editorFile = /^[.#]|~$/
/** The delay before a restart, because an editor or Git writes several files at a time. */
const settleMs = 200
/** How long the demo may take to shut down before it is killed. This is longer than Mukda waits for a running job. */
const shutdownTimeoutMs = 12_000

const listSubfolders = (root: string) =>
  readdirSync(root, {recursive: true, withFileTypes: true}).flatMap((entry) =>
    entry.isDirectory() ? join(entry.parentPath, entry.name) : [],
  )

function watchFiles(onChange: (file: string) => void): FSWatcher[] {
  const since = Date.now()
  const recursive = process.platform !== 'linux'
  return [...roots, ...(recursive ? [] : roots.flatMap(listSubfolders))].map((folder) =>
    watch(folder, {recursive}, (event, name) => {
      const file = join(folder, name ?? '')
      // Windows also fires a change event when a file is only read. Ignore the event if the file's change time shows no
      // new modification.
      const isSame = event === 'change' && (statSync(file, {throwIfNoEntry: false})?.ctimeMs ?? since) < since
      if (!isSame && !editorFile.test(basename(file))) onChange(file)
    }),
  )
}

const stopped = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')])
// Ignores the second SIGINT: npm forwards a Ctrl+C that the terminal has already delivered.
process.on('SIGINT', () => {})

for (;;) {
  const changed = Promise.withResolvers<string>()
  const watchers = watchFiles(changed.resolve)
  const execArgv = [`--import=${import.meta.resolve('./quick-start.js')}`]
  const demo = fork(new URL('./demo.ts', import.meta.url), ['--dev', ...process.argv.slice(2)], {execArgv})
  const ended = once(demo, 'exit').then(([code]) => code && process.stderr.write('Waiting for a change.\n'))
  void stopped.then(() => {
    // On Windows, Ctrl+C has already reached the demo, and another signal would kill it during shutdown.
    if (process.platform !== 'win32') demo.kill()
    setTimeout(() => demo.kill('SIGKILL'), shutdownTimeoutMs)
  })
  const file = await Promise.race([changed.promise, stopped.then(() => null)])
  for (const watcher of watchers) watcher.close()
  if (file) process.stdout.write(`\nRestarting for ${file}\n`)
  if (demo.connected) demo.disconnect()
  await ended
  if (await Promise.race([stopped, pause(settleMs)])) process.exit(0)
}
