// The kinds of document in an official's file. His photo lies among them, so that it goes wherever they go.
import type {FileTable} from '#services/files'

/** The subject of documents in an official's file; their `subjectId` is the official's id. */
export const documentSubject = 'OfficialDocument'

export const documentKinds = ['record', 'order', 'degree', 'training', 'identity', 'contract', 'other'] as const
export type DocumentKind = (typeof documentKinds)[number]

export const scanTypes = ['pdf', 'jpg', 'png'] as const

export const photoCategory = 'photo'
export const isPhoto = ({category}: FileTable): boolean => category === photoCategory

/** The browser makes a photo much smaller than this before it is sent; without scripts the sender has to. */
export const photoKilobytes = 300
