// The installation's keys: made on the first start, kept in a file only this program may read.
import {hkdfSync, randomBytes} from 'node:crypto'
import {chmodSync, readFileSync, realpathSync, writeFileSync} from 'node:fs'
import {writeFile} from 'node:fs/promises'
import {dirname} from 'node:path'
import {replaceFile} from './atomic-file.ts'
import {makePrivateFolder} from './disk.ts'
import {newId} from './ids.ts'

/**
 * The installation's keys, 32 bytes each: `field` encrypts single values, `index` computes their blind indexes, and
 * `file` encrypts stored files. A restore may replace all three in this object, so cache by a key and not by the object.
 */
export type Keys = {field: Buffer; index: Buffer; file: Buffer}

const names = ['field', 'index', 'file'] as const

/** Reads the keys, or creates them where there is no such file. @throws Error when the file does not hold valid keys */
export function readKeys(file: string): Keys {
  const keys = parseKeys(readIfThere(file) ?? Buffer.from(makeKeys(file)))
  if (!keys)
    throw new Error(`SECRET_FILE ${file} does not hold this installation's keys; put back the file of the first start`)
  return keys
}

/** Reads the keys without creating any. Returns null if the file is missing, unreadable or no key file. */
export function findKeys(file: string): Keys | null {
  try {
    return parseKeys(readFileSync(file))
  } catch {
    return null
  }
}

/** Parses a key file in any encoding and with any line ends that Notepad saves. Returns null for any other content. */
export function parseKeys(content: Uint8Array): Keys | null {
  // The text is ASCII, so UTF-16 differs from it only by zero bytes and a byte order mark.
  const text = Buffer.from(content.filter((byte) => byte > 0 && byte < 128)).toString()
  const [field, index, file] = names.map((name) => {
    const [, key] = new RegExp(`^[ \\t]*${name}=[ \\t]*([\\w+/-]{43})=?[ \\t]*$`, 'm').exec(text) ?? []
    return key && Buffer.from(key, 'base64url')
  })
  return field && index && file ? {field, index, file} : null
}

/**
 * Makes `file` hold these keys. A file with other content is copied to a new name first, because its keys may be the
 * only ones that open some other backup.
 */
export async function saveKeys(file: string, keys: Keys): Promise<void> {
  const present = findKeys(file)
  if (present && formatKeys(present) === formatKeys(keys)) return
  const earlier = readIfThere(file)
  const target = earlier ? realpathSync(file) : file
  const options = {mode: 0o600, flag: 'wx', flush: true}
  makePrivateFolder(dirname(target))
  if (earlier) await writeFile(`${target}.replaced-${newId()}`, earlier, options)
  await replaceFile(target, (temporaryFile) => writeFile(temporaryFile, formatKeys(keys), options))
}

/**
 * Derives a key for one purpose from the `field` key, so that key files and backups made before that purpose existed
 * still work.
 */
export const derivePurposeKey = ({field}: Pick<Keys, 'field'>, purpose: string): Buffer =>
  Buffer.from(hkdfSync('sha256', field, '', `mukda ${purpose}`, 32))

function readIfThere(file: string): Buffer | null {
  try {
    return readFileSync(file)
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
