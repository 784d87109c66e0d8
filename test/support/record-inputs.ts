// Loaded with `--import` before a program, and so before each of its threads: appends every file and folder of the project
// that they load or read to the file named in INPUTS_LOG, with its fingerprint at that moment.
import fs from 'node:fs'
import {registerHooks, syncBuiltinESMExports} from 'node:module'
import {isAbsolute, relative} from 'node:path'
import {fileURLToPath} from 'node:url'
import {fingerprint} from './fingerprint.ts'

const log = process.env.INPUTS_LOG ?? ''
const recorded = new Set<string>()

function record(target: unknown): void {
  if (typeof target !== 'string' && !(target instanceof URL)) return
  const path = relative('.', String(target).startsWith('file:') ? fileURLToPath(target) : String(target))
  if (recorded.has(path) || isAbsolute(path) || /^(\.\.|node_modules)/.test(path)) return
  recorded.add(path)
  fs.appendFileSync(log, `${JSON.stringify([path, fingerprint(path)])}\n`)
}

for (const functions of [fs, fs.promises] as unknown as Record<string, (...args: unknown[]) => unknown>[])
  for (const name of Object.keys(functions)) {
    if (!/^(readFile|readdir|open|opendir|createReadStream|exists|access|l?stat|copyFile|cp|glob)(Sync)?$/.test(name))
      continue
    const original = functions[name]
    functions[name] = (...args) => {
      if (name.startsWith('glob')) throw new Error('What a glob finds cannot be recorded: use readdir')
      record(args[0])
      return original?.(...args)
    }
  }
syncBuiltinESMExports()

registerHooks({
  load(url, context, next) {
    if (url.startsWith('file:')) record(url)
    return next(url, context)
  },
})

// these two were loaded before the hook
record(import.meta.url)
record(import.meta.resolve('./fingerprint.ts'))
