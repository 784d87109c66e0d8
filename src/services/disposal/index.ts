// Destroys records at the end of their retention: what modules declare for it, and the pages left in their place.

export {showDeleted, showDestroyed} from './deleted.page.ts'
export {deletedById, deletedOfYear, deletedWhole, firstYearDeleted} from './deleted.store.ts'
export {type Content, type Disposable, type Ended, textsIn} from './disposable.ts'
export {assertUnused, wipe, wipePayloads} from './wipe.store.ts'
