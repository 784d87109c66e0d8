// The installation's keys: made on the first start, kept in a file only this program may read.
import {hkdfSync, randomBytes} from 'node:crypto'
import {chmodSync, readFileSync, writeFileSync} from 'node:fs'
import {dirname} from 'node:path'
import {makePrivateFolder} from './disk.ts'

/**
 * The installation's keys, 32 bytes each: `field` encrypts single values, `index` computes their blind indexes, and
 * `file` encrypts stored files.
 */
export type Keys = {field: Buffer; index: Buffer; file: Buffer}

const names = ['field', 'index', 'file'] as const

/** Reads the keys, or creates them where there is no such file. @throws Error when the file does not hold valid keys */
export function readKeys(file: string): Keys {
  const text = readIfThere(file) ?? makeKeys(file)
  const entries = new Map(
    text
      .split('\n')
      .filter((line) => line.includes('='))
      .map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
  )
  const [field, index, fileKey] = names.map((name) => Buffer.from(entries.get(name) ?? '', 'base64url'))
  if (field?.length !== 32 || index?.length !== 32 || fileKey?.length !== 32)
    throw new Error(`SECRET_FILE ${file} does not hold this installation's keys; put back the file of the first start`)
  return {field, index, file: fileKey}
}

/**
 * Derives a key for one purpose from the `field` key, so that key files and backups made before that purpose existed
 * still work.
 */
export const derivePurposeKey = ({field}: Pick<Keys, 'field'>, purpose: string): Buffer =>
  Buffer.from(hkdfSync('sha256', field, '', `mukda ${purpose}`, 32))

function readIfThere(file: string): string | null {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    if ((error as {code?: string}).code === 'ENOENT') return null
    throw error
  }
}

/** Returns the text of a key file. */
export const formatKeys = (keys: Keys): string =>
  names.map((name) => `${name}=${keys[name].toString('base64url')}\n`).join('')

function makeKeys(file: string): string {
  const text = formatKeys({field: randomBytes(32), index: randomBytes(32), file: randomBytes(32)})
  makePrivateFolder(dirname(file))
  writeFileSync(file, text, {mode: 0o600, flag: 'wx'})
  chmodSync(file, 0o600)
  return text
}
