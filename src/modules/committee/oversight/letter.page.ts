import {type Translate, translator} from '#core'
import {assignedLetterPath} from '../assignment/assignment.ts'
import {type LetterWithDocument, letterPrintPath, oversightLetterPath} from './letter.ts'
import {projectPath} from './oversight.ts'
import type {OversightLetterTable, OversightProjectTable, OversightVisitTable} from './tables.ts'

export const agencyHeadLabel = ({agency}: {agency: string}, t: Translate): string =>
  `${t('oversight.addressee.agency')} (${agency})`

/**
 * Returns the name of an oversight letter's addressee, as printed on the letter. If no copy of the letter was archived,
 * returns the governor or the head of the project's agency, whichever was recorded.
 */
export function addresseeName(
  {addressee, document}: LetterWithDocument,
  project: {agency: string},
  t: Translate,
): string {
  if (addressee === 'governor') return t('oversight.addressee.governor')
  return !document || document.to === agencyHeadLabel(project, translator('th'))
    ? agencyHeadLabel(project, t)
    : document.to
}

/** Returns the sentence that must accompany the recorded text if the signer changed the letter by hand. */
export const formatHandwrittenChangesNote = ({document}: LetterWithDocument, t: Translate): string | null =>
  document?.signerChanges ? t('original.note.changed', {changes: document.signerChanges}) : null

/** Replaces a letter's answer with a notice, for a reader who is recused. The date of the answer remains. */
export const redactLetterAnswer = <Letter extends OversightLetterTable>(letter: Letter, t: Translate): Letter =>
  letter.answeredOn === null
    ? letter
    : {...letter, answer: t('oversight.answerWithheld'), answerLetter: null, answeredByName: null}

/** A letter as the project's page shows it. */
export function buildOversightLetterView(
  row: LetterWithDocument,
  project: OversightProjectTable,
  canEdit: boolean,
  t: Translate,
) {
  const path = oversightLetterPath(row)
  return {
    id: row.id,
    title: t(row.visitId ? 'oversight.notice.one' : 'oversight.advice.one'),
    to: addresseeName(row, project, t),
    letter: row.letter,
    sentOn: row.sentOn,
    text: row.text,
    caveat: formatHandwrittenChangesNote(row, t),
    print: row.document ? letterPrintPath(row) : null,
    dueOn: row.dueOn,
    href: assignedLetterPath(row.id),
    answer: row.answeredOn === null ? null : {on: row.answeredOn, letter: row.answerLetter, text: row.answer},
    edit: canEdit ? path : null,
    reply: canEdit
      ? {href: `${path}/answer`, label: t(`oversight.answer.${row.answeredOn ? 'correct' : 'title'}`)}
      : null,
  }
}

/** A draft as the project's page shows it. */
export function buildDraftLetterView(
  row: LetterWithDocument,
  project: OversightProjectTable,
  canEdit: boolean,
  t: Translate,
) {
  const {id, title, to, text, edit} = buildOversightLetterView(row, project, canEdit, t)
  return {id, title, to, text, edit, print: letterPrintPath(row)}
}

type ProjectLetters = {
  project: OversightProjectTable
  letters: readonly LetterWithDocument[]
  drafts: readonly LetterWithDocument[]
}

/**
 * Describes the legal duty to report what a visit found, and whether it was met. Returns null if the visit found
 * neither neglect nor corruption.
 */
export function describeReportingDuty(
  visit: OversightVisitTable,
  {project, letters, drafts}: ProjectLetters,
  canEdit: boolean,
  t: Translate,
) {
  if (visit.found === 'nothing') return null
  const notice = letters.find(({visitId}) => visitId === visit.id)
  const draft = drafts.find(({visitId}) => visitId === visit.id)
  const href = draft ? oversightLetterPath(draft) : `${projectPath(project.id)}/visits/${visit.id}/notice`
  const sent = notice && {to: addresseeName(notice, project, t), on: notice.sentOn}
  return {
    outcome: sent ? 'met' : 'due',
    sentence: `${t(`oversight.found.${visit.found}`)} ${sent ? t('oversight.duty.done', sent) : t('oversight.duty.due')}`,
    citation: t('oversight.duty.citation'),
    certainty: null,
    fix: canEdit && !notice ? {label: t('oversight.notice.title'), href} : null,
  }
}
