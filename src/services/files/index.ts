// Attachments, stored in the database: upload checks, encryption, metadata removal and downloads.
import {type Module, transact} from '#core'
import {type JobRunner, unlessCopiesHeld} from '#services/jobs'
import {forgetFiles} from './file.actions.ts'
import {expiredFiles} from './file.store.ts'
import {sealStoredFiles} from './seal-files.ts'

export {type Attached, attachAll, attachedFlash, uploadsFrom, uploadsOf} from './attachments.ts'
export {type CleanedUpload, cleanUploads, fileProblems, hasNeutralName, setUncleanAside} from './clean/index.ts'
export {copyFiles} from './copy-files.ts'
export {
  fileContent,
  fileName,
  fileTitle,
  type NewFile,
  plainTitle,
  removeFile,
  storeFile,
  typedTitle,
  unlessUnreadable,
  wholeFile,
} from './file.actions.ts'
export {fileSize, filesFor, filesForMany, filesSeenBy, type ShownFile, shownFile, withheldFile} from './file.page.ts'
export {
  deleteFiles,
  fileById,
  filesOfRecord,
  filesOfRecords,
  type Rendition,
  renditionsOf,
  setCategory,
} from './file.store.ts'
export {fileLimitMiddleware} from './file-limit.ts'
export {completeFile, growFile} from './grow-file.ts'
export {isConverted, pagesOf, renderAgain, renderFiles, searchKey} from './rendition.ts'
export {currentFiles, earlierVersions, replaceFile} from './replace-file.ts'
export {retitleFile} from './retitle-file.ts'
export {sealFiles} from './seal-files.ts'
export {sendFile} from './send-file.ts'
export type {FileTable} from './tables.ts'

const atOnce = 50

/** Deletes expired files in batches, each in its own transaction, so that a failure does not undo earlier ones. */
const forget: JobRunner = async (deps, {caller, signal}) => {
  let forgotten = 0
  for (;;) {
    if (signal.aborted) return null
    const files = await expiredFiles(deps.db, deps.clock.now(), atOnce)
    if (files.length === 0) return {forgotten}
    await transact(deps, caller, (tx) => forgetFiles(tx, files))
    forgotten += files.length
  }
}

export const files: Module = {
  name: 'files',
  pages: {under: ['files'], read: async () => (await import('./file.routes.ts')).fileRoutes},
  jobs: {'files.forget': unlessCopiesHeld(forget), 'files.seal': sealStoredFiles},
}
