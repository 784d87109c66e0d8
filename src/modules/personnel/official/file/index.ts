// The page of an official's file, with its timeline and documents.

export {describeRow} from './dated.page.ts'
export {officialFileRoutes} from './file.routes.ts'
export {maskedIdOf, type OfficialFile} from './read-file.ts'
export {noteFileViewed} from './viewing.actions.ts'
