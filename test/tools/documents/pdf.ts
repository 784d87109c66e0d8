// Converts the samples' Word files in batches, because starting LibreOffice takes much longer than one conversion.
import {execFile} from 'node:child_process'
import {mkdtemp, readFile, rm, writeFile} from 'node:fs/promises'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {pathToFileURL} from 'node:url'
import {promisify} from 'node:util'
import {installSubstituteFonts} from '#lib/pdf/convert-fonts.ts'
import type {FilesByName} from './output-folder.ts'

const batchSize = 25

/** Returns a PDF for each Word file. A file that LibreOffice does not convert is reported and left out. */
export async function convertWordFilesToPdf(
  soffice: string,
  files: FilesByName,
  report: (problem: string) => void,
): Promise<FilesByName> {
  const sources = [...files].filter(([name]) => name.endsWith('.docx'))
  const pdfs: FilesByName = new Map()
  const folder = await mkdtemp(join(tmpdir(), 'mukda-samples-'))
  try {
    await installSubstituteFonts(folder)
    for (const [name, content] of sources) await writeFile(join(folder, name), content)
    const profile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile'))}`
    const options = {cwd: folder, env: {...process.env, HOME: folder}, timeout: 600_000}
    for (let at = 0; at < sources.length; at += batchSize) {
      const names = sources.slice(at, at + batchSize).map(([name]) => name)
      await promisify(execFile)(
        soffice,
        [profile, '--headless', '--norestore', '--convert-to', 'pdf', ...names],
        options,
      ).catch((error: Error) => report(error.message))
    }
    for (const [source] of sources) {
      const name = source.replace(/docx$/, 'pdf')
      const pdf = await readFile(join(folder, name)).catch(() => null)
      if (pdf) pdfs.set(name, pdf)
      else report(`LibreOffice did not convert ${source}.`)
    }
    return pdfs
  } finally {
    await rm(folder, {recursive: true, force: true, maxRetries: 3})
  }
}
