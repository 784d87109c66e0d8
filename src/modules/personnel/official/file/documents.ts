// The types of document in a personnel file. The official's photo is stored with the documents, so that it is moved and
// deleted with them.
import type {FileTable} from '#services/files'

/**
 * The record type (`subject`) under which the documents of a personnel file are stored. Their `subjectId` is the
 * official's ID.
 */
export const officialDocumentSubject = 'OfficialDocument'

export const documentKinds = ['record', 'order', 'degree', 'training', 'identity', 'contract', 'other'] as const
export type DocumentKind = (typeof documentKinds)[number]

export const scannedDocumentFileTypes = ['pdf', 'jpg', 'png'] as const

export const photoCategory = 'photo'
export const isPhoto = ({category}: FileTable): boolean => category === photoCategory

/**
 * The maximum size of a photo. The browser shrinks photos well below this before uploading; without JavaScript the user
 * must do so.
 */
export const maxPhotoKilobytes = 300
