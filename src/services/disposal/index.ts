// Destroys records at the end of their retention: what modules declare for it, and the pages left in their place.

export {showDeletedRecord, showDestroyedRecord} from './deleted.page.ts'
export {findDeletionMarker, countDeletedInYear, defineDeletingDisposable, findFirstYearWithDeletions} from './deleted.store.ts'
export {type DisposableContent, type Disposable, type EndedRecord, extractRowTexts} from './disposable.ts'
export {assertRecordUnused, wipeServiceData, wipeEventPayloads} from './wipe.store.ts'
