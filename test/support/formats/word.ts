// Inspects Word files: their XML, and how LibreOffice prints them.
import {execFileSync} from 'node:child_process'
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {pathToFileURL} from 'node:url'
import type {TestFn} from 'ava'
import {openZipParts} from '#lib/sheets/parse/zip-parts.ts'
import {onceOf} from '../database.ts'
import {findInstalledProgram} from '../system/installed.ts'

/** The text of one part of a Word file. */
export async function readWordPart(file: Uint8Array, name: string): Promise<string> {
  const parts = await openZipParts(file, 50_000_000)
  return Buffer.concat(await Array.fromAsync(parts.read(name))).toString()
}

export const readWordXml = (file: Uint8Array): Promise<string> => readWordPart(file, 'word/document.xml')

const convertible = findInstalledProgram('soffice') !== undefined && findInstalledProgram('pdftotext') !== undefined

/**
 * Declares a test that calls `renderWordPages`. It belongs in a `.slow` file, and runs only if LibreOffice is
 * installed.
 */
export const testIfLibreOfficeInstalled = (test: TestFn): TestFn =>
  convertible ? onceOf(test) : (test.serial.skip as unknown as TestFn)

/**
 * Returns the text of each page of each Word file, as LibreOffice lays it out. All files are converted in one call,
 * with a separate profile.
 */
export function renderWordPages(files: readonly Uint8Array[]): string[][] {
  const folder = mkdtempSync(join(tmpdir(), 'mukda-word-'))
  try {
    const names = files.map((file, at) => {
      writeFileSync(join(folder, `${at}.docx`), file)
      return join(folder, `${at}.docx`)
    })
    const profile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile'))}`
    const options = {stdio: 'pipe', timeout: 180_000} as const
    execFileSync('soffice', [profile, '--headless', '--convert-to', 'pdf', '--outdir', folder, ...names], options)
    return names.map((_, at) =>
      execFileSync('pdftotext', ['-raw', join(folder, `${at}.pdf`), '-'], options)
        .toString()
        .split('\f')
        .slice(0, -1),
    )
  } finally {
    rmSync(folder, {recursive: true, force: true})
  }
}
