import type {Translate} from '#core'
import {assignedLetterPath} from '../assignment/assignment.ts'
import {oversightLetterPath} from './letter.ts'
import {projectPath} from './oversight.ts'
import type {OversightLetterTable, OversightProjectTable, OversightVisitTable} from './tables.ts'

type Addressee = OversightLetterTable['addressee']

export function addresseeName(addressee: Addressee, {agency}: {agency: string}, t: Translate): string {
  const name = t(`oversight.addressee.${addressee}`)
  return addressee === 'agency' ? `${name} (${agency})` : name
}

/** A letter as the project's page shows it. */
export function letterShown(row: OversightLetterTable, project: OversightProjectTable, canEdit: boolean, t: Translate) {
  const path = oversightLetterPath(row)
  return {
    id: row.id,
    title: t(row.visitId ? 'oversight.notice.one' : 'oversight.advice.one'),
    to: addresseeName(row.addressee, project, t),
    letter: row.letter,
    sentOn: row.sentOn,
    text: row.text,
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
export function draftShown(row: OversightLetterTable, project: OversightProjectTable, canEdit: boolean, t: Translate) {
  const {id, title, to, text, edit} = letterShown(row, project, canEdit, t)
  return {id, title, to, text, edit, print: `${oversightLetterPath(row)}/print`}
}

type ProjectLetters = {
  project: OversightProjectTable
  letters: readonly OversightLetterTable[]
  drafts: readonly OversightLetterTable[]
}

/**
 * What the law requires after a visit and whether it was done; null if the visit found neither neglect nor corruption.
 */
export function dutyOf(
  visit: OversightVisitTable,
  {project, letters, drafts}: ProjectLetters,
  canEdit: boolean,
  t: Translate,
) {
  if (visit.found === 'nothing') return null
  const notice = letters.find(({visitId}) => visitId === visit.id)
  const draft = drafts.find(({visitId}) => visitId === visit.id)
  const href = draft ? oversightLetterPath(draft) : `${projectPath(project.id)}/visits/${visit.id}/notice`
  const sent = notice && {to: addresseeName(notice.addressee, project, t), on: notice.sentOn}
  return {
    outcome: sent ? 'met' : 'due',
    sentence: `${t(`oversight.found.${visit.found}`)} ${sent ? t('oversight.duty.done', sent) : t('oversight.duty.due')}`,
    citation: t('oversight.duty.citation'),
    certainty: null,
    fix: canEdit && !notice ? {label: t('oversight.notice.title'), href} : null,
  }
}
