#!/usr/bin/env node
// The launcher for `npx mukda ...`. It uses the bundled Node.js if the system's Node.js cannot run Mukda. This file
// itself must run on any Node.js version.
import {spawn} from 'node:child_process'
import {existsSync} from 'node:fs'
import {constants} from 'node:os'
import {dirname, join} from 'node:path'
import {fileURLToPath, pathToFileURL} from 'node:url'
import {requireSuitableNode} from './suitable-node.js'

const root = join(dirname(fileURLToPath(import.meta.url)), '..')
// A Git checkout has `src`; an installed package has the built files in `dist`.
const isClone = existsSync(join(root, 'src'))
const [folder, ending] = isClone ? [join(root, 'src'), 'ts'] : [join(root, 'dist', 'src'), 'js']
const [name, ...args] = process.argv.slice(2)
const program = {start: 'main', demo: 'demo'}[name]
const called = process.env.npm_command === 'exec' ? 'npx mukda' : 'mukda'
// Mukda's pages tell administrators which command to type. When systemd starts this file by its path in a Git clone, no
// `mukda` command is installed, so the pages must not recommend it.
const hasCommand = !(isClone && process.argv[1].endsWith('.js')) || called !== 'mukda'
const node = requireSuitableNode()
const nodeArgs = [
  '--min-semi-space-size=8',
  '--max-semi-space-size=8',
  `--import=${pathToFileURL(join(folder, 'quick-start.js'))}`,
  join(folder, `${program ?? 'cli'}.${ending}`),
  ...(program ? args : process.argv.slice(2)),
]
// Without `MALLOC_ARENA_MAX`, each thread on Linux would retain the memory that it has freed.
const env = {MALLOC_ARENA_MAX: '1', ...process.env, ...(hasCommand && {MUKDA_CALLED: called})}
// Where `execve` is available, Mukda replaces this process, so no parent process remains and signals reach Mukda
// directly.
if (process.platform !== 'win32' && existsSync(node)) process.execve?.(node, [node, ...nodeArgs], env)
const running = spawn(node, nodeArgs, {stdio: 'inherit', env})
// Signals are not forwarded on Windows: Mukda gets Ctrl+C from the console, and `kill` would end it before it has
// closed its database.
for (const signal of ['SIGINT', 'SIGTERM'])
  process.on(signal, () => process.platform === 'win32' || running.kill(signal))
running.on('error', ({code}) => {
  process.stderr.write(`Mukda cannot start: ${node} cannot be run (${code}).\n`)
  process.exit(1)
})
running.on('exit', (code, signal) => process.exit(code ?? 128 + (constants.signals[signal] ?? 0)))
