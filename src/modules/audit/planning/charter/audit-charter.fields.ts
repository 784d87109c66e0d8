import {field, type VersionedInput} from '#web'
import {dutyFiscalYearField} from '../../yearly-act.ts'

export const charterTextFields = {
  text: field.textarea(60_000, {label: 'audit.charter.text', help: 'audit.charter.textHelp', rows: 24}),
}

/** The date and number of the letter that published a charter or plan to the agencies. */
export const publicationFields = {
  publishedOn: field.actDay({label: 'audit.publishedOn'}),
  publishedLetter: field.text(120, {label: 'audit.publishedLetter', help: 'audit.publishedLetterHelp'}),
}
export type AuditPublicationInput = VersionedInput<typeof publicationFields>

/** The fields of the charter's yearly review. */
export const charterReviewFields = {
  reviewedOn: field.actDay({label: 'audit.charter.reviewedOn'}),
  fiscalYear: dutyFiscalYearField,
  result: field.radios(['fit', 'revise'], 'audit.charter.result', {label: 'audit.charter.review.result'}),
  note: field.textarea(4000, {label: 'audit.charter.review.note', optional: true}),
}
export type CharterReview = VersionedInput<typeof charterReviewFields>
