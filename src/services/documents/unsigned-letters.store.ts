// Finds the recent letters that may be out for signature. Neither query checks a permission.
import type {Reader} from '#core'
import type {Day} from '#thai'

/** Lists the drafts that were printed for signing on or after `from`, and have not been archived since. */
export const listCopiesForSigning = (db: Reader, from: Day) =>
  db
    .selectFrom('documentDraft')
    .select(['id', 'kind', 'subjectId', 'copyPrintedAt as printedAt', 'copyPrintedOn as since'])
    .where('copyPrintedOn', '>=', from)
    .where('printedHash', 'is not', null)
    .$narrowType<{since: Day}>()
    .execute()

/** Lists the latest editions that were issued on or after `from` with a blank in place of their number. */
export const listUnnumberedEditions = (db: Reader, from: Day) =>
  db
    .selectFrom('issuedPaper')
    .select(['id', 'kind', 'subjectId', 'edition', 'issuedOn'])
    .where('issuedOn', '>=', from)
    .where('sheet', 'like', '%memo-blank%')
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('issuedPaper as later')
            .select('later.id')
            .whereRef('later.subjectId', '=', 'issuedPaper.subjectId')
            .whereRef('later.kind', '=', 'issuedPaper.kind')
            .whereRef('later.edition', '>', 'issuedPaper.edition'),
        ),
      ),
    )
    .execute()
