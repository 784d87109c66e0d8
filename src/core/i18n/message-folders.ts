// Finds the `messages` folders, and reads the files of translated data in them.
import {existsSync, readdirSync, readFileSync} from 'node:fs'
import {join} from 'node:path'
import {once} from '#lib'

/**
 * Lists the `messages` folders of all layers, services and modules. In each, a file such as `th/finding.json` holds the
 * keys `finding.*`.
 */
export const messageFolders = once(() => {
  const src = join(import.meta.dirname, '..', '..')
  const within = (layer: string) => readdirSync(join(src, layer)).map((name) => join(layer, name))
  return ['core', 'web', 'app', ...within('services'), ...within('modules')]
    .map((owner) => join(src, owner, 'messages'))
    .filter((folder) => existsSync(folder))
})

/** Reads the JSON file `name` from every `messages` folder that has one. */
export const readFromMessageFolders = <Content>(name: string): Content[] =>
  messageFolders()
    .map((folder) => join(folder, name))
    .filter((file) => existsSync(file))
    .map((file) => JSON.parse(readFileSync(file, 'utf8')))

/**
 * Reads the `[thai, english]` pairs from every `messages/terms.json` into one flat list, ignoring how the files group
 * them.
 */
export const readTermTranslations = (): [string, string][] =>
  readFromMessageFolders<Record<string, Record<string, string>>>('terms.json')
    .flatMap((file) => Object.values(file))
    .flatMap((group) => Object.entries(group))
