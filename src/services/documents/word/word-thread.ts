// Builds Word files in worker threads, so that no document stalls the server or exhausts its memory.
import type {Deps} from '#core'
import {Refusal} from '#lib'
import {createWorkerQueue} from '#lib/sheets'
import {readSetting} from '#services/settings'
import type {DocumentVerificationMark} from '../imprint.ts'
import type {DocumentOutput} from '../layout/output.ts'

export type WordTask = {
  output: DocumentOutput
  title: string
  typeface: string
  imprint: DocumentVerificationMark | null
}

const worker = new URL('./word.worker.ts', import.meta.url)

const maxHeapMb = 320

/** The size above which a document takes about half a second. Long documents have a queue of their own. */
const maxShortJsonLength = 500_000

const short = {run: createWorkerQueue(), idleMs: 600_000}
const long = {run: createWorkerQueue(), idleMs: 5000}

/**
 * Builds a document's Word file in the office's typeface.
 * @throws Refusal too-large if the document needs more memory than the worker has
 */
export async function buildOfficeWordFile(
  {db, clock}: Pick<Deps, 'db' | 'clock'>,
  output: DocumentOutput,
  title: string,
  imprint: DocumentVerificationMark | null = null,
): Promise<Buffer> {
  const typeface = await readSetting(db, 'office.typeface', clock.today())
  const task = {output, title, typeface, imprint}
  const {run, idleMs} = output.json.length > maxShortJsonLength ? long : short
  try {
    const file = await run<WordTask, never, Uint8Array>(worker, task, undefined, {maxMb: maxHeapMb, idleMs})
    return Buffer.from(file.buffer, file.byteOffset, file.byteLength)
  } catch (error) {
    throw error instanceof Refusal ? new Refusal('too-large', {key: 'print.tooLargeForWord'}) : error
  }
}
