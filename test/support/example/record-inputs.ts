// A preload script for `--import`, which also runs in each worker thread. It appends every project file and folder that
// is loaded or read, with its current fingerprint, to the file named by `INPUTS_LOG`.
import fs from 'node:fs'
import {registerHooks, syncBuiltinESMExports} from 'node:module'
import {isAbsolute, relative} from 'node:path'
import {fileURLToPath} from 'node:url'
import {hashFileOrFolderListing} from './fingerprint.ts'

const log = process.env.INPUTS_LOG ?? ''
const recorded = new Set<string>()

function record(target: unknown): void {
  if (typeof target !== 'string' && !(target instanceof URL)) return
  const path = relative('.', String(target).startsWith('file:') ? fileURLToPath(target) : String(target))
  if (recorded.has(path) || isAbsolute(path) || /^(\.\.|node_modules)/.test(path)) return
  recorded.add(path)
  fs.appendFileSync(log, `${JSON.stringify([path, hashFileOrFolderListing(path)])}\n`)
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

// These two files were loaded before the hook was registered.
record(import.meta.url)
record(import.meta.resolve('./fingerprint.ts'))
