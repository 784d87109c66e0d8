import {type Ability, can, type Reader, type Translate} from '#core'
import {readDocumentRequests} from '#services/approvals'
import {type DocumentKey, documentPath, documentSubject, newDocumentPath} from './document.ts'

export const findDocument = (db: Reader, key: DocumentKey | {id: string}) =>
  db
    .selectFrom('developmentDocument')
    .selectAll()
    .where((where) => where.and(key))
    .executeTakeFirst()

/** Reads a document's approval requests, latest first. A document that was not begun has none. */
export const readRequests = (db: Reader, document: {id: string} | undefined) =>
  readDocumentRequests(db, documentSubject, document?.id)

/** Returns the link from a year's page to its document, or null if the reader may not propose the document. */
export async function linkToDocument(db: Reader, ability: Ability, key: DocumentKey, t: Translate) {
  if (!can(ability, 'propose', documentSubject, key)) return null
  const document = await findDocument(db, key)
  return {label: t('developmentDocument.link'), href: document ? documentPath(document.id) : newDocumentPath(key)}
}
