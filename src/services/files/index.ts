// Attachments, stored in the database: upload checks, encryption, metadata removal and downloads.
import {type Module, transact} from '#core'
import {type JobRunner, skipUnderLegalHold} from '#services/jobs'
import {deleteExpiredFiles} from './file.actions.ts'
import {expiredFiles} from './file.store.ts'
import {encryptLegacyFilesJob} from './seal-files.ts'

export {
  type AttachResult,
  attachUploads,
  buildUploadSuccessMessage,
  filterUploadsByField,
  loadComparableFileHashes,
  readFilesAsUploads,
} from './attachments.ts'
export {
  type CleanedUpload,
  hasAnonymisedFileName,
  quarantineFilesWithMetadata,
  stripUploadMetadata,
  validateUploads,
} from './clean/index.ts'
export {copyFiles} from './copy-files.ts'
export {
  fileTitleOrName,
  type NewFile,
  nullIfUnreadable,
  readCustomFileTitle,
  readFileDisplayTitle,
  readFileName,
  readWholeFile,
  removeFile,
  storeFile,
  streamFileContent,
} from './file.actions.ts'
export {
  type FileView,
  formatFileSize,
  listFileViews,
  listFileViewsByRecord,
  listFileViewsForUser,
  toFileView,
  toWithheldFileView,
} from './file.page.ts'
export {
  deleteFiles,
  type FileConversionMetadata,
  fileById,
  filesOfRecord,
  filesOfRecords,
  loadRenditions,
  setFileCategory,
} from './file.store.ts'
export {fileLimitMiddleware} from './file-limit.ts'
export {listPublishedFiles, type PublicCopies, preparePublicCopies, storePublicCopies} from './public-copy.ts'
export {
  loadOrCreateFileRenditions,
  loadRenditionBytes,
  needsPdfConversion,
  retryRendition,
  toFileSearchKey,
} from './rendition.ts'
export {listEarlierFileVersions, listLatestFileVersions, replaceFile} from './replace-file.ts'
export {retitleFile} from './retitle-file.ts'
export {encryptRecordFiles} from './seal-files.ts'
export {recordFileDownload, sendFile, sendPublicCopy} from './send-file.ts'
export {completeStreamedFile, storeFileStream} from './stream-file.ts'
export type {FileTable} from './tables.ts'

const batchSize = 50

/** Deletes expired files in batches, each in its own transaction, so that a failure does not undo earlier ones. */
const purgeExpiredFiles: JobRunner = async (deps, {caller, signal}) => {
  let forgotten = 0
  for (;;) {
    if (signal.aborted) return null
    const files = await expiredFiles(deps.db, deps.clock.now(), batchSize)
    if (files.length === 0) return {forgotten}
    await transact(deps, caller, (tx) => deleteExpiredFiles(tx, files))
    forgotten += files.length
  }
}

export const files: Module = {
  name: 'files',
  pages: {under: ['files'], read: async () => (await import('./file.routes.ts')).fileRoutes},
  jobs: {'files.forget': skipUnderLegalHold(purgeExpiredFiles), 'files.seal': encryptLegacyFilesJob},
}
