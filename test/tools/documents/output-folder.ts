// Writes files into a folder that may also hold other people's files.
import {hash} from 'node:crypto'
import {lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'

export type FilesByName = Map<string, string | Uint8Array>

/** The name of the manifest, which lists the files of the last run with their hashes, in `sha256sum` format. */
const manifest = '.mukda-documents.sha256'

/**
 * Replaces the files that the last run wrote. A file that has been edited since then is never overwritten or deleted.
 * @returns The names of edited or unrelated files that would be overwritten. If there are any, nothing is written.
 */
export function replaceGeneratedFiles(folder: string, files: FilesByName): string[] {
  const entry = (name: string) => lstatSync(join(folder, name), {throwIfNoEntry: false})
  const read = (name: string) => readFileSync(join(folder, name))
  mkdirSync(folder, {recursive: true})
  const hasManifest = entry(manifest)?.isFile()
  const listed = [...(hasManifest ? String(read(manifest)) : '').matchAll(/^(\w{64}) {2}([\w.-]+)$/gm)]
  const own = listed.flatMap(([, digest, name = '']) =>
    entry(name)?.isFile() && hash('sha256', read(name)) === digest ? name : [],
  )
  if (hasManifest) own.push(manifest)
  const inTheWay = [...files.keys(), manifest].filter((name) => entry(name) && !own.includes(name))
  if (inTheWay.length > 0) return inTheWay
  for (const name of own) rmSync(join(folder, name))
  const lines = [...files].map(([name, content]) => `${hash('sha256', content)}  ${name}\n`)
  writeFileSync(join(folder, manifest), lines.join(''), {flag: 'wx'})
  for (const [name, content] of files) writeFileSync(join(folder, name), content, {flag: 'wx'})
  return []
}
