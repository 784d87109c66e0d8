// Turns an office file into a PDF with LibreOffice, in a process and a folder of its own.
import {type ChildProcess, spawn, spawnSync} from 'node:child_process'
import {rmSync} from 'node:fs'
import {mkdir, mkdtemp, readFile, rm, writeFile} from 'node:fs/promises'
import {tmpdir} from 'node:os'
import {join, parse} from 'node:path'
import {pathToFileURL} from 'node:url'
import {runInWorker} from '#lib/sheets'
import {pdfLimits} from './book.ts'
import {installSubstituteFonts} from './convert-fonts.ts'
import {libreOfficeProfileXml} from './convert-profile.ts'
import type {ExternalLinkRemovalResult} from './links/remove-links.ts'
import type {PdfWorkerTask} from './pdf.worker.ts'
import {pdfWorkerLimits, pdfWorkerUrl} from './pdf-thread.ts'

const maxMemoryKilobytes = 1_500_000
const isWindows = process.platform === 'win32'

const emptyDocument = (kind: string) =>
  `<?xml version="1.0"?><office:document xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0"
 office:mimetype="application/vnd.oasis.opendocument.${kind}"><office:body><office:${kind}/></office:body></office:document>`

/** A minimal test file for each LibreOffice component, because the components are installed separately. */
const samples = {
  'Writer.fodt': emptyDocument('text'),
  'Calc.fods': emptyDocument('spreadsheet'),
  'Impress.fodp': emptyDocument('presentation'),
  'Draw.webp': Buffer.from('UklGRiIAAABXRUJQVlA4IBYAAAAwAQCdASoBAAEADsD+JaQAA3AAAAAA', 'base64'),
}

/**
 * The LibreOffice component and import filter for each extension. Without a filter, LibreOffice guesses the format, and
 * may choose one whose links were not removed, such as RTF or HTML.
 */
const readers: Record<string, {part: string; filter: string}> = {
  docx: {part: 'Writer', filter: 'MS Word 2007 XML'},
  doc: {part: 'Writer', filter: 'MS Word 97'},
  odt: {part: 'Writer', filter: 'writer8'},
  xlsx: {part: 'Calc', filter: 'Calc MS Excel 2007 XML'},
  xls: {part: 'Calc', filter: 'MS Excel 97'},
  ods: {part: 'Calc', filter: 'calc8'},
  pptx: {part: 'Impress', filter: 'Impress MS PowerPoint 2007 XML'},
  ppt: {part: 'Impress', filter: 'MS PowerPoint 97'},
  webp: {part: 'Draw', filter: 'WEBP - WebP'},
}
/** The PDF metadata entry that names Writer as the creator, in UTF-16. */
const byWriter = '/Creator<FEFF005700720069007400650072>'

/**
 * Why a file was not converted. `missing`: LibreOffice or the required component is not installed. `failed`:
 * LibreOffice was killed or could not read the file. `unfaithful`: the PDF would not match the original. `linked`: the
 * file shows content that is stored outside it.
 */
export type ConversionFailure = 'missing' | 'failed' | 'unfaithful' | 'linked'

let last: Promise<unknown> = Promise.resolve()

/** Converts an office file to PDF with LibreOffice. Conversions are queued and run one at a time. */
export function convertToPdf(
  command: string,
  bytes: Uint8Array,
  extension: string,
): Promise<Buffer | ConversionFailure> {
  const mine = last.then(() => convert(command, bytes, extension))
  last = Promise.allSettled([mine]).then(() => {})
  return mine
}

async function convert(command: string, bytes: Uint8Array, extension: string): Promise<Buffer | ConversionFailure> {
  const reader = readers[extension]
  if (!reader) return 'unfaithful'
  const task = {officeFile: bytes, extension}
  const unlinked = await runInWorker<PdfWorkerTask, never, ExternalLinkRemovalResult>(
    pdfWorkerUrl,
    task,
    undefined,
    pdfWorkerLimits,
  ).catch(() => 'failed' as const)
  if (typeof unlinked === 'string') return unlinked
  const {part, filter} = reader
  const printed = await convertFiles(command, {[`${part}.${extension}`]: unlinked}, filter)
  if (!printed) return 'failed'
  const pdf = printed.get(part)
  if (pdf) return pdf
  selfTestResults.delete(command)
  return (await listMissingLibreOfficeComponents(command)).includes(part) ? 'missing' : 'failed'
}

/**
 * Cached results of the LibreOffice self-test, which takes seconds and is polled by monitoring. A good result stays
 * cached until a conversion fails.
 */
const selfTestResults = new Map<string, Promise<string[]>>()
const failedSelfTestCacheMs = 10 * 60_000

/** Lists the LibreOffice components that do not work, such as Calc. If LibreOffice is not installed, all are listed. */
export const listMissingLibreOfficeComponents = (command: string): Promise<string[]> =>
  selfTestResults.getOrInsertComputed(command, async () => {
    const expiry = setTimeout(() => selfTestResults.delete(command), failedSelfTestCacheMs).unref()
    const printed = await convertFiles(command, samples)
    const missing = listComponents(samples).filter((part) => !printed?.has(part))
    if (missing.length === 0) clearTimeout(expiry)
    return missing
  })

/** Input files by name. Each is named after the LibreOffice component that should read it, such as `Calc.xlsx`. */
type Files = Record<string, string | Uint8Array>
const listComponents = (files: Files) => Object.keys(files).map((name) => parse(name).name)

const removalOptions = {recursive: true, force: true, maxRetries: 3}

/**
 * Converts files in a temporary folder. Returns the PDFs keyed by LibreOffice component, or null if LibreOffice was
 * killed.
 */
async function convertFiles(command: string, files: Files, filter?: string): Promise<Map<string, Buffer> | null> {
  const folder = await mkdtemp(join(tmpdir(), 'mukda-convert-'))
  // The folder holds the document unencrypted, so it is also removed if Mukda exits during the conversion.
  function removeAtExit(): void {
    try {
      rmSync(folder, removalOptions)
    } catch {
      // An error here would skip the other exit listeners, one of which flushes the log.
    }
  }
  process.once('exit', removeAtExit)
  try {
    await mkdir(join(folder, 'profile', 'user'), {recursive: true})
    await writeFile(join(folder, 'profile', 'user', 'registrymodifications.xcu'), libreOfficeProfileXml)
    await installSubstituteFonts(folder)
    for (const [name, bytes] of Object.entries(files)) await writeFile(join(folder, name), bytes)
    const options = [`-env:UserInstallation=${pathToFileURL(join(folder, 'profile'))}`, '--headless', '--norestore']
    if (filter) options.push(`--infilter=${filter}`)
    if (await run(command, [...options, '--convert-to', 'pdf', ...Object.keys(files)], folder)) return null
    const printed = new Map<string, Buffer>()
    for (const part of listComponents(files)) {
      const pdf = await readFile(join(folder, `${part}.pdf`)).catch(() => null)
      if (pdf?.includes('%%EOF', -32) && (part === 'Writer' || !pdf.includes(byWriter))) printed.set(part, pdf)
    }
    return printed
  } finally {
    await rm(folder, removalOptions).finally(() => process.off('exit', removeAtExit))
  }
}

/**
 * Runs LibreOffice with time and memory limits.
 * @returns whether it was killed, by the timeout or from outside
 */
function run(command: string, options: string[], folder: string): Promise<boolean> {
  // Pass a minimal environment, because Mukda's own contains passwords.
  const env = {PATH: process.env.PATH, SystemRoot: process.env.SystemRoot, HOME: folder, TMPDIR: folder, TEMP: folder}
  const how = {cwd: folder, env, stdio: 'ignore', detached: !isWindows} as const
  const child = isWindows
    ? spawn(command, options, how)
    : spawn('/bin/sh', ['-c', `ulimit -d ${maxMemoryKilobytes}; exec "$0" "$@"`, command, ...options], how)
  const kill = () => killWithChildren(child)
  // LibreOffice would outlive Mukda, and with it the time limit. It is killed first, before its folder is removed.
  process.prependOnceListener('exit', kill)
  let isLate = false
  const timer = setTimeout(() => {
    isLate = true
    kill()
  }, pdfLimits.secondsEach * 1000)
  const {promise, resolve} = Promise.withResolvers<boolean>()
  child.on('error', () => resolve(false)).on('exit', (code) => resolve(isLate || code === null || code > 128))
  return promise.finally(() => {
    clearTimeout(timer)
    process.off('exit', kill)
  })
}

/** Kills a command together with LibreOffice, which the command starts as a child process. */
function killWithChildren(child: ChildProcess): void {
  try {
    if (!isWindows) process.kill(-Number(child.pid), 'SIGKILL')
    // The call is synchronous, because it must also work while Mukda exits.
    else if (spawnSync('taskkill', ['/pid', String(child.pid), '/t', '/f'], {stdio: 'ignore', timeout: 5000}).error)
      child.kill()
  } catch {
    // The process has already exited.
  }
}
