// Destroys records at the end of their retention: what modules declare for it, and the pages left in their place.

export {showDeleted} from './deleted.page.ts'
export {deletedById, deletedOfYear, deletedWhole, firstYearDeleted} from './deleted.store.ts'
export {showDestroyed} from './destroyed.page.ts'
export {type Content, type Disposable, type Ended, textsIn} from './disposable.ts'
export {assertUnused} from './unused.store.ts'
export {wipe, wipePayloads} from './wipe.store.ts'
