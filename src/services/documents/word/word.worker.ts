// The worker thread that builds Word files.
import {serveWorkerTasks} from '#lib/sheets'
import {prepareDocumentForOutput} from '../layout/output.ts'
import {buildWordFile} from './word.ts'
import type {WordTask} from './word-thread.ts'

await serveWorkerTasks<WordTask, never, Uint8Array>(({output, title, typeface, imprint}) =>
  buildWordFile(prepareDocumentForOutput(output), title, typeface, imprint),
)
