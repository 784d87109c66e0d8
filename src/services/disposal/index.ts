// Destroys records at the end of their retention: what modules declare for it, and the pages left in their place.

export {showDeletedRecord, showDestroyedRecord} from './deleted.page.ts'
export {
  countDeletedInYear,
  defineDeletingDisposable,
  findDeletionMarker,
  findFirstYearWithDeletions,
} from './deleted.store.ts'
export {type Disposable, type DisposableContent, type EndedRecord, extractRowTexts} from './disposable.ts'
export {assertRecordUnused, wipeEventPayloads, wipeServiceData} from './wipe.store.ts'
