import type {Translate} from '#core'
import {formatDay} from '#thai'
import {type FormState, formPage} from '#web'
import type {PageReader} from '../committee/committees.page.ts'
import type {CommitteeTable} from '../tables.ts'
import {addressees} from './letter.ts'
import {projectPath} from './oversight.ts'
import {field, placeOf} from './oversight-form.page.ts'
import type {OversightLetterTable, OversightProjectTable, OversightVisitTable} from './tables.ts'

type Of = {committee: CommitteeTable; project: OversightProjectTable}
type Addressee = OversightLetterTable['addressee']

export function addresseeName(addressee: Addressee, {agency}: {agency: string}, t: Translate): string {
  const name = t(`oversight.addressee.${addressee}`)
  return addressee === 'agency' ? `${name} (${agency})` : name
}

/**
 * `letter`: the one to be corrected; without it the form is for a new one. `visitId` makes that a notice of what the
 * visit found.
 */
export function letterFormPage(
  of: Of & {letter: OversightLetterTable | null; visitId: string | null},
  formState: FormState,
  reader: PageReader,
) {
  const {project, letter, visitId} = of
  const options = addressees.map((value) => ({value, label: addresseeName(value, project, reader.t)}))
  const fields = [
    field('addressee', 'radios', {options}),
    field('letter', 'text', {help: 'oversight.field.letterHelp', max: 255}),
    field('sentOn', 'date'),
    field('text', 'textarea', {max: 20_000, rows: 8}),
  ]
  if (letter) {
    const {addressee, sentOn, text, version} = letter
    const place = {...placeOf(of, 'letterChange', `letters/${letter.id}`, reader), version}
    const day = formatDay(sentOn, reader.lang, 'numeric')
    return formPage(place, fields, formState, reader.t, {addressee, letter: letter.letter, sentOn: day, text})
  }
  const place = visitId
    ? placeOf(of, 'notice', `visits/${visitId}/notice`, reader)
    : placeOf(of, 'advice', 'advice', reader)
  return formPage(place, fields, formState, reader.t, visitId ? {} : {addressee: 'agency'})
}

export function answerFormPage(of: Of & {letter: OversightLetterTable}, formState: FormState, reader: PageReader) {
  const {id, version, answeredOn, answerLetter, answer} = of.letter
  const fields = [
    field('answeredOn', 'date'),
    field('answerLetter', 'text', {optional: true, max: 255}),
    field('answer', 'textarea', {max: 20_000, rows: 8}),
  ]
  return formPage({...placeOf(of, 'answer', `letters/${id}/answer`, reader), version}, fields, formState, reader.t, {
    answeredOn: answeredOn ? formatDay(answeredOn, reader.lang, 'numeric') : '',
    answerLetter: answerLetter ?? '',
    answer: answer ?? '',
  })
}

/** A letter as the project's page shows it. */
export function letterShown(row: OversightLetterTable, project: OversightProjectTable, keeps: boolean, t: Translate) {
  const path = `${projectPath(project.id)}/letters/${row.id}`
  return {
    id: row.id,
    title: t(row.visitId ? 'oversight.notice.one' : 'oversight.advice.one'),
    to: addresseeName(row.addressee, project, t),
    letter: row.letter,
    sentOn: row.sentOn,
    text: row.text,
    answer: row.answeredOn === null ? null : {on: row.answeredOn, letter: row.answerLetter, text: row.answer},
    edit: keeps ? path : null,
    reply: keeps
      ? {href: `${path}/answer`, label: t(`oversight.answer.${row.answeredOn ? 'correct' : 'title'}`)}
      : null,
  }
}

/**
 * What the law requires after a visit and whether it was done; null if the visit found neither neglect nor corruption.
 */
export function dutyOf(
  visit: OversightVisitTable,
  {project, letters}: {project: OversightProjectTable; letters: readonly OversightLetterTable[]},
  keeps: boolean,
  t: Translate,
) {
  if (visit.found === 'nothing') return null
  const notice = letters.find(({visitId}) => visitId === visit.id)
  const href = `${projectPath(project.id)}/visits/${visit.id}/notice`
  const told = notice && {to: addresseeName(notice.addressee, project, t), on: notice.sentOn}
  return {
    outcome: told ? 'met' : 'due',
    sentence: `${t(`oversight.found.${visit.found}`)} ${told ? t('oversight.duty.done', told) : t('oversight.duty.due')}`,
    citation: t('oversight.duty.citation'),
    certainty: null,
    fix: keeps && !notice ? {label: t('oversight.notice.title'), href} : null,
  }
}
