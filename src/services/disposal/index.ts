// Destroys records at the end of their retention period. Provides the types with which modules declare how to destroy
// their records, and the placeholder page shown at a destroyed record's URL.

export {showDeletedRecord, showDestroyedRecord} from './deleted.page.ts'
export {
  countDeletedInYear,
  defineDisposalByDeletion,
  findDeletionMarker,
  findFirstYearWithDeletions,
} from './deleted.store.ts'
export {
  type DisposableRecordSearchContent,
  type DisposableRecordType,
  type DisposalCandidateRecord,
  extractRowTexts,
} from './disposable.ts'
export {assertRecordUnused, wipeDataAttachedToRecords, wipeEventPayloads} from './wipe.store.ts'
