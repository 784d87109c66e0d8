// The default text and the printed document of the letter that gives notice of a resolution.

import {type Reader, translator} from '#core'
import {orNotFound} from '#lib'
import {holderName, lines, officeNames, postOf} from '#services/approvals'
import {
  type DocumentBody,
  type DocumentTemplate,
  lastModel,
  shippedBody,
  shownDocument,
  unarchivedIn,
} from '#services/documents'
import {formatDay} from '#thai'
import {itemPath} from '../agenda/agenda-item.ts'
import {groupedTasks} from '../assignment/assignment.ts'
import {groupHeads} from '../assignment/owner.ts'
import {seatedName, secretaries} from '../committee/chair.ts'
import {afterWord, secretariatOf} from '../committee/committee.ts'
import type {ResolutionTaskTable} from '../tables.ts'
import {countIn, decidedLines, hasCount} from './decided.ts'
import {resolutions, tasksOf} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {letterWithResolution, type ToldResolution, wasTaskCorrectedSince} from './resolution-letter.store.ts'
import {letterPath} from './resolution-letter.ts'
import type {ResolutionLetterTable} from './tables.ts'

const thai = translator('th')

export const itemOf = ({itemId, meetingId}: ToldResolution) => itemPath({id: itemId, meetingId})

/**
 * Returns the default text and signer of a new letter. The text lists the tasks assigned to the party concerned, with a
 * reminder if any is overdue.
 */
export const draftLetter = (
  resolution: ToldResolution,
  tasks: readonly ResolutionTaskTable[],
  concerned: string,
  today: string,
) => ({
  text: draftText(tasks, concerned, today),
  signer: thai('resolutionLetter.signer', {committee: afterWord(resolution.committeeName)}),
})

export const tasksGivenTo = (tasks: readonly ResolutionTaskTable[], concerned: string) =>
  tasks.filter(({who, groupName}) => who === concerned || groupName === concerned)

/**
 * Builds the default paragraphs that follow the quoted resolution in a letter, which ask the party concerned to carry
 * out its tasks.
 */
export function draftText(tasks: readonly ResolutionTaskTable[], concerned: string, today: string): string {
  const own = groupedTasks(tasksGivenTo(tasks, concerned))
  const requests = own.map(({what, dueOn}) =>
    thai(dueOn ? 'resolutionLetter.askedBy' : 'resolutionLetter.asked', {what, day: dueOn ?? ''}),
  )
  // A shared task counts as late only if no owner has finished, so that a letter to all agencies does not reproach
  // those that have.
  const isLate = own.some(
    ({rows, dueOn}) => rows.every(({doneOn}) => doneOn === null) && dueOn !== null && dueOn < today,
  )
  return [
    ...requests,
    ...(isLate ? [thai('assignment.reminder')] : []),
    thai(own.length > 0 ? 'resolutionLetter.toDo' : 'resolutionLetter.toKnow'),
  ].join('\n')
}

export const resolutionLetter: DocumentTemplate = {
  name: 'resolution-letter',
  view: 'committee/resolution/letter',
  async draw(deps, db, id) {
    const found = await letterWithResolution(db, id)
    if (!found) return null
    const {letter, resolution} = found
    const names = await officeNames(deps, db, resolution.unitId)
    const {committeeId, committeeName} = resolution
    const named = [{kind: 'Committee', id: committeeId, name: committeeName}]
    const day = letter.sentOn ?? deps.clock.today()
    const signerName =
      letter.signer === postOf('governor', names)
        ? await holderName(deps, db, 'governor', resolution.unitId, day)
        : await seatedName(db, committeeId, capacitiesIn(letter.signer, committeeName), day)
    const {document, wording} = letterBody(resolution, letter)
    return {model: {...letterSheet(resolution, letter, names.office, document), signerName}, wording, named}
  },
  async requireAuthor(_, db, {ability}, id) {
    const {letter} = orNotFound(await letterWithResolution(db, id))
    const {unitId} = await resolutions.require(db, ability, letter.resolutionId, 'edit')
    return {
      record: {subject: resolutionSubject, subjectId: letter.resolutionId, unitId},
      href: `${letterPath(letter)}/print`,
      stage: letter.sentOn === null ? 'draft' : 'frozen',
    }
  },
  unkept: unarchivedIn('resolution-letter', 'resolutionLetter', 'sentOn'),
}

/** Whether the letter omits a task's wording or due date, or requests something that is no longer a task. */
function misstatesTasks({text, concerned}: ResolutionLetterTable, tasks: readonly ResolutionTaskTable[]): boolean {
  const says = (words: string) => text.replace(/\s|พ\.ศ\./g, '').includes(words.replace(/\s|พ\.ศ\./g, ''))
  // A letter to a group is also matched to tasks by their wording, because correcting one owner's task clears the group
  // name.
  const named = !concerned || groupHeads.has(concerned) ? tasks.filter(({what}) => says(what)) : []
  const own = [...tasksGivenTo(tasks, concerned ?? ''), ...named]
  if (own.length === 0) return /^ขอให้/m.test(text) && says(thai('resolutionLetter.toDo'))
  const datedRequests = text.match(/^ขอให้.* ภายในวันที่/gm) ?? []
  if (datedRequests.length > groupedTasks(own).filter(({dueOn}) => dueOn).length) return true
  return own.some(({what, dueOn}) => !says(what) || (dueOn !== null && !says(formatDay(dueOn, 'th', 'long'))))
}

/**
 * Whether a letter is outdated: a task was corrected after the letter was written, or the resolution or meeting number
 * was corrected after it was issued.
 */
export async function isOutdated(db: Reader, letterId: string) {
  const found = await letterWithResolution(db, letterId)
  if (!found) return false
  const {resolution, letter} = found
  if ((await wasTaskCorrectedSince(db, letter)) && misstatesTasks(letter, await tasksOf(db, resolution.id))) return true
  const issued = await lastModel<ReturnType<typeof letterSheet>>(db, resolutionLetter.name, letterId)
  if (!issued) return false
  const {meetingNumber, opening, resolved} = issued
  const number = meetingNumberOf(resolution)
  // Letters issued before their wording became editable have the meeting number only in their first sentence.
  const isSameMeeting = meetingNumber ? meetingNumber === number : opening.includes(`ในการประชุมครั้งที่ ${number}`)
  return !isSameMeeting || resolved.join() !== resolvedLines(resolution).join()
}

/**
 * Maps the signer's title, which is free text, to committee capacities such as chair. Returns none for any other title.
 */
function capacitiesIn(post: string, committeeName: string): string[] {
  const title = post.replace(committeeName, '').trim()
  if (/^ประธาน(กรรมการ)?$/.test(title)) return ['chair']
  if (/^รองประธาน(กรรมการ)?$/.test(title)) return ['vice-chair']
  if (title === 'กรรมการและเลขานุการ') return ['member-secretary']
  return title === 'เลขานุการ' ? secretaries : []
}

const meetingNumberOf = ({number, year}: ToldResolution): string => `${number}/${year}`
const paragraphsOf = (text: string): string[] => text.split('\n').filter((line) => line.trim() !== '')

const resolvedLines = (resolution: ToldResolution): string[] =>
  decidedLines(resolution, hasCount(resolution) ? [countIn(resolution, thai)] : [], thai).flatMap(paragraphsOf)

const shipped = `
  ด้วย{คณะกรรมการ} ในการประชุมครั้งที่ {ครั้งที่ประชุม} เมื่อวันที่ {วันประชุม} ได้พิจารณาเรื่อง {ชื่อเรื่อง} แล้วมีมติ ดังนี้
  {มติ}
  {ข้อความต่อจากมติ}`

const letterBody = (resolution: ToldResolution, letter: ResolutionLetterTable) =>
  shippedBody({
    kind: 'resolution-letter',
    unitId: resolution.unitId,
    shipped,
    required: {
      คณะกรรมการ: afterWord(resolution.committeeName),
      ครั้งที่ประชุม: meetingNumberOf(resolution),
      วันประชุม: formatDay(resolution.heldOn, 'th', 'long'),
      มติ: resolvedLines(resolution).flatMap(lines),
      ข้อความต่อจากมติ: paragraphsOf(letter.text).flatMap(lines),
    },
    optional: {ชื่อเรื่อง: resolution.title.replace(/^เรื่อง\s+/, '')},
  })

function letterSheet(resolution: ToldResolution, row: ResolutionLetterTable, office: string, document: DocumentBody) {
  const {committeeName, secrecy} = resolution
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
    meetingNumber: meetingNumberOf(resolution),
    document: shownDocument(document),
    opening: document.opening,
    resolved: resolvedLines(resolution),
    asked: paragraphsOf(row.text),
    responsibleUnit: secretariatOf(committeeName),
    signer: row.signer,
  }
}
