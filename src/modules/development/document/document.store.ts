import {type Ability, can, type Reader, type Translate} from '#core'
import {readDocumentApprovalRequests} from '#services/approvals'
import {
  type DevelopmentDocumentKey,
  developmentDocumentPath,
  developmentDocumentSubject,
  newDevelopmentDocumentPath,
} from './document.ts'

export const findDevelopmentDocument = (db: Reader, key: DevelopmentDocumentKey | {id: string}) =>
  db
    .selectFrom('developmentDocument')
    .selectAll()
    .where((where) => where.and(key))
    .executeTakeFirst()

/** Reads a document's approval requests, latest first. A document that was not begun has none. */
export const readDevelopmentApprovals = (db: Reader, document: {id: string} | undefined) =>
  readDocumentApprovalRequests(db, developmentDocumentSubject, document?.id)

/** Returns the link from a year's page to its document, or null if the reader may not propose the document. */
export async function buildDevelopmentDocumentLink(
  db: Reader,
  ability: Ability,
  key: DevelopmentDocumentKey,
  t: Translate,
) {
  if (!can(ability, 'propose', developmentDocumentSubject, key)) return null
  const document = await findDevelopmentDocument(db, key)
  return {
    label: t('developmentDocument.link'),
    href: document ? developmentDocumentPath(document.id) : newDevelopmentDocumentPath(key),
  }
}
