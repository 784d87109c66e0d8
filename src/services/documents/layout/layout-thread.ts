// Lays out a short document at once, and a long one in a worker thread, so that it does not stall other requests.
import {Refusal} from '#lib'
import {createWorkerQueue} from '#lib/sheets'
import {composeDocument, type DocumentSource} from './compose.ts'
import {type DocumentOutput, writeDocumentForPage} from './output.ts'

const worker = new URL('./layout.worker.ts', import.meta.url)
const runInLayoutWorker = createWorkerQueue()

/** The length of HTML whose layout takes about 20 ms. Its JSON is about three times as long. */
const maxShortHtmlLength = 100_000

async function runTask<Task, Result>(layOut: (task: Task) => Result, task: Task, isShort: boolean): Promise<Result> {
  if (isShort) return layOut(task)
  try {
    return await runInLayoutWorker<Task, never, Result>(worker, task, undefined, {maxMb: 1024, idleMs: 2000})
  } catch (error) {
    throw error instanceof Refusal ? new Refusal('too-large', {key: 'print.tooLarge'}) : error
  }
}

/** @throws Refusal too-large if the document needs more memory than the worker has */
export function layOutDocument(source: DocumentSource) {
  const length = [source.sheet, ...(source.following ?? [])].reduce((sum, {html}) => sum + html.length, 0)
  return runTask(composeDocument, source, length <= maxShortHtmlLength)
}

/** Returns the `<main>` element of a document's print page. */
export const layOutDocumentPage = (output: DocumentOutput): Promise<string> =>
  runTask(writeDocumentForPage, output, output.json.length <= 3 * maxShortHtmlLength)
