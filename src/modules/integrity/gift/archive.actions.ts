// Archives the report of a gift together with its number and its signed original.
import type {Deps, Tx} from '#core'
import {
  archiveIssuedDocument,
  attachSignedOriginal,
  findSignedOriginal,
  listDocumentEditions,
  type SignedOriginalScanInput,
} from '#services/documents'
import {listPaperEntries} from '#services/signatures'
import type {Day} from '#thai'
import {giftMemorandum} from './gift.paper.ts'
import {giftById} from './gift.store.ts'
import {giftSubject} from './gift.ts'
import {isGiftReportIssued} from './stage.ts'

type ArchiveOptions = SignedOriginalScanInput & {
  on?: Day
  reason?: string
  letter?: string | null
  isSamePaper?: boolean
}

/**
 * Returns the document number and date of an archived version of a gift report. If no version is archived and the
 * report was submitted on paper, the number written on that paper is used.
 */
async function findEditionNumber({db}: Tx, id: string, editionId: string | undefined) {
  if (editionId) {
    const original = await findSignedOriginal(db, editionId)
    return {letter: original?.letter ?? null, signedOn: original?.signedOn ?? null}
  }
  const entries = await listPaperEntries(db, {subject: giftSubject, id})
  return {letter: entries.find(({paperNumber}) => paperNumber)?.paperNumber ?? null, signedOn: null}
}

/**
 * Archives an issued gift report again after the gift's record has changed. If the text differs, it is stored as a new
 * edition with the same registry number. The caller must check the permission.
 */
export async function archiveGiftReport(tx: Tx, deps: Deps, id: string, archiving: ArchiveOptions = {}): Promise<void> {
  const {on = tx.today, reason = null, letter, isSamePaper = false, ...original} = archiving
  const gift = await giftById(tx.db, id)
  if (!isGiftReportIssued(gift)) return
  const kind = giftMemorandum.name
  const earlier = await listDocumentEditions(tx.db, kind, id)
  await archiveIssuedDocument(tx, deps, giftMemorandum, id, {on, reason, isSamePaper, isAnew: !isSamePaper})
  const isNewEdition = (await listDocumentEditions(tx.db, kind, id)).length > earlier.length
  const numbered = letter
    ? {letter, signedOn: null}
    : isNewEdition && (await findEditionNumber(tx, id, earlier.at(-1)?.id))
  const record = {subject: giftSubject, subjectId: id, unitId: gift.unitId}
  // Store the document number with the archived gift report, unless the report went to the ministry. That report's
  // number is already stored in `sentUpLetter`.
  const input = numbered && !gift.sentUpLetter ? {...original, numbered} : original
  await attachSignedOriginal(tx, deps, {kind, subjectId: id, record}, input)
}
