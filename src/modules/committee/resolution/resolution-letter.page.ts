// The form of a letter, with a draft of its text, and the letter itself.

import {translator} from '#core'
import {officeNames} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {itemPath} from '../agenda/agenda-item.ts'
import {afterWord} from '../committee/committee.ts'
import type {MeetingReader} from '../meeting/meeting-reading.ts'
import type {ResolutionTaskTable} from '../tables.ts'
import {countIn, decidedIn} from './decided.ts'
import {letterWithResolution, type ToldResolution} from './resolution-letter.store.ts'
import {letterPath, lettersPath} from './resolution-letter.ts'
import type {ResolutionLetterTable} from './tables.ts'

const thai = translator('th')

/** `head`: his title, where `concerned` is a unit. */
type Of = {resolution: ToldResolution; tasks: readonly ResolutionTaskTable[]; concerned: string; head: string | null}

const itemOf = ({itemId, meetingId}: ToldResolution) => itemPath({id: itemId, meetingId})

const field = (name: string, kind: FieldDefinition['kind'], more: Partial<FieldDefinition> = {}): FieldDefinition => ({
  name,
  kind,
  label: `resolutionLetter.field.${name}`,
  ...more,
})

/** `letter` null: a new letter to `concerned`, which lists the tasks that the meeting gave him. */
export function letterFormPage(
  {resolution, tasks, concerned, head, letter}: Of & {letter: ResolutionLetterTable | null},
  formState: FormState,
  {lang, t}: MeetingReader,
) {
  const form = letter ? 'change' : 'new'
  const to = String(formState.values?.concerned ?? letter?.concerned ?? concerned)
  return formPage(
    {
      title: t(`resolutionLetter.${form}.title`),
      lead: resolution.title,
      verb: t(`resolutionLetter.${form}.submit`),
      above: [{label: resolution.title, href: itemOf(resolution)}],
      action: letter ? letterPath(letter) : lettersPath(resolution.id),
      back: itemOf(resolution),
      hidden: [{name: 'concerned', value: to}],
      ...(letter ? {version: letter.version} : {}),
    },
    [
      field('addressee', 'text', {help: 'resolutionLetter.field.addresseeHelp', max: 255}),
      field('text', 'textarea', {help: 'resolutionLetter.field.textHelp', max: 20_000, rows: 6}),
      field('enclosure', 'text', {optional: true, max: 2000}),
      field('signer', 'text', {max: 240}),
      field('letter', 'text', {help: 'resolutionLetter.field.letterHelp', optional: true, max: 120}),
      field('sentOn', 'date', {optional: true}),
      ...(letter?.sentOn
        ? [field('reason', 'textarea', {help: 'resolutionLetter.field.reasonHelp', optional: true, max: 2000, rows: 2})]
        : []),
    ],
    formState,
    t,
    letter
      ? {
          addressee: letter.addressee,
          text: letter.text,
          enclosure: letter.enclosure ?? '',
          signer: letter.signer,
          letter: letter.letter ?? '',
          sentOn: letter.sentOn === null ? '' : formatDay(letter.sentOn, lang, 'numeric'),
        }
      : {
          addressee: head ?? to,
          text: draftText(tasks, to),
          signer: thai('resolutionLetter.signer', {committee: afterWord(resolution.committeeName)}),
        },
  )
}

/** The request that follows the text of the resolution. */
function draftText(tasks: readonly ResolutionTaskTable[], concerned: string): string {
  const own = tasks.filter(({who}) => who === concerned)
  const asked = own.map(({what, dueOn}) =>
    thai(dueOn ? 'resolutionLetter.askedBy' : 'resolutionLetter.asked', {what, day: dueOn ?? ''}),
  )
  return [...asked, thai(own.length > 0 ? 'resolutionLetter.toDo' : 'resolutionLetter.toKnow')].join('\n')
}

export const resolutionLetter: DocumentTemplate = {
  name: 'resolution-letter',
  view: 'committee/resolution/letter',
  async draw(deps, db, id) {
    const found = await letterWithResolution(db, id)
    if (!found) return null
    const {letter, resolution} = found
    const {office} = await officeNames(deps, db, resolution.unitId)
    const {committeeId, committeeName} = resolution
    const named = [{kind: 'Committee', id: committeeId, name: committeeName}]
    return {model: letterSheet(resolution, letter, office), named}
  },
  unkept: unarchivedIn('resolution-letter', 'resolutionLetter', 'sentOn'),
}

function letterSheet(resolution: ToldResolution, row: ResolutionLetterTable, office: string) {
  const {committeeName, number, year, heldOn, title, way, secrecy} = resolution
  const vote = way === 'assent' ? [] : [countIn(resolution, thai)]
  return {
    title: `แจ้งมติ${afterWord(committeeName)}`,
    crumbs: [],
    back: itemOf(resolution),
    secrecy: secrecy === 'open' ? null : thai(`agenda.secrecy.${secrecy}`),
    letter: row.letter,
    office,
    date: row.sentOn === null ? null : formatDay(row.sentOn, 'th', 'long'),
    to: row.addressee,
    enclosure: row.enclosure,
    opening: `ด้วย${afterWord(committeeName)} ในการประชุมครั้งที่ ${number}/${year} เมื่อวันที่ ${formatDay(heldOn, 'th', 'long')} ได้พิจารณาเรื่อง ${title} แล้วมีมติ ดังนี้`,
    resolved: [
      ...decidedIn(resolution, thai)
        .split('\n')
        .filter((line) => line.trim() !== ''),
      ...vote,
    ],
    asked: row.text.split('\n').filter((line) => line.trim() !== ''),
    signer: row.signer,
  }
}
