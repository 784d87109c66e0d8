// The page of an official's file, with its timeline and documents.

export {describeDatedRow} from './dated.page.ts'
export {officialFileRoutes} from './file.routes.ts'
export {type OfficialFile, readMaskedNationalId} from './read-file.ts'
export {recordPersonnelFileView} from './viewing.actions.ts'
