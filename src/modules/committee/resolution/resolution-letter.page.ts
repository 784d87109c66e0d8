// The default text and the printed document of the letter that gives notice of a resolution.

import {type Reader, translator} from '#core'
import {orNotFound} from '#lib'
import {linesToBlocks} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentBody,
  type DocumentTemplate,
  loadLastEditionModel,
  toDocumentView,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {formatDay} from '#thai'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {groupResolutionTasks} from '../assignment/assignment.ts'
import {letterAddresseeByUnitGroup} from '../assignment/owner.ts'
import {formatSecretariatName, prependSpaceIfAbbreviated} from '../committee/committee.ts'
import type {ResolutionTaskTable} from '../tables.ts'
import {loadResolutionLetterSigning} from './letter-signer.ts'
import {listResolutionTasks, resolutions} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {findLetterWithResolution, type ResolutionForLetter, wasTaskCorrectedSince} from './resolution-letter.store.ts'
import {resolutionLetterPath} from './resolution-letter.ts'
import {describeVoteInDocument, formatResolutionLines, formatVoteCount, hasVoteCount} from './resolution-wording.ts'
import type {ResolutionLetterTable} from './tables.ts'

const thai = translator('th')

export const resolutionItemPath = ({itemId, meetingId}: ResolutionForLetter) => agendaItemPath({id: itemId, meetingId})

export const filterTasksByOwner = (tasks: readonly ResolutionTaskTable[], concerned: string) =>
  tasks.filter(({who, groupName}) => who === concerned || groupName === concerned)

/**
 * Builds the default paragraphs that follow the quoted resolution in a letter, which ask the party concerned to carry
 * out its tasks.
 */
export function buildTaskRequestParagraphs(
  tasks: readonly ResolutionTaskTable[],
  concerned: string,
  today: string,
): string {
  const own = groupResolutionTasks(filterTasksByOwner(tasks, concerned))
  const requests = own.map(({what, dueOn}) =>
    thai(dueOn ? 'resolutionLetter.askedBy' : 'resolutionLetter.asked', {what, day: dueOn ?? ''}),
  )
  // The letter gets an overdue reminder for a task with several owners only if none of them has finished. Otherwise a
  // letter to all agencies would also reproach the agencies that have done the task.
  const isLate = own.some(
    ({rows, dueOn}) => rows.every(({doneOn}) => doneOn === null) && dueOn !== null && dueOn < today,
  )
  return [
    ...requests,
    ...(isLate ? [thai('assignment.reminder')] : []),
    thai(own.length > 0 ? 'resolutionLetter.toDo' : 'resolutionLetter.toKnow'),
  ].join('\n')
}

export const resolutionLetterTemplate: DocumentTemplate = {
  name: 'resolution-letter',
  view: 'committee/resolution/letter',
  async draw(deps, db, id) {
    const found = await findLetterWithResolution(db, id)
    if (!found) return null
    const {letter, resolution} = found
    const names = await loadOfficeNames(deps, db, resolution.unitId)
    const {committeeId, committeeName} = resolution
    const named = [{kind: 'Committee', id: committeeId, name: committeeName}]
    const signing = await loadResolutionLetterSigning(deps, db, resolution, letter)
    const {document, wording} = letterBody(resolution, letter)
    return {
      model: {...letterSheet(resolution, letter, names.office, document), ...signing.model},
      wording,
      signing,
      named,
    }
  },
  async requireAuthor(_, db, {ability}, id) {
    const {letter} = orNotFound(await findLetterWithResolution(db, id))
    const {unitId} = await resolutions.require(db, ability, letter.resolutionId, 'edit')
    return {
      record: {subject: resolutionSubject, subjectId: letter.resolutionId, unitId},
      href: `${resolutionLetterPath(letter)}/print`,
      signatureForm: resolutionLetterPath(letter),
      stage: letter.sentOn === null ? 'draft' : 'frozen',
    }
  },
  unkept: unarchivedDocumentsQuery('resolution-letter', 'resolutionLetter', 'sentOn'),
}

export const hasTaskRequests = (text: string): boolean => /^ขอให้/m.test(text)

/** Whether the letter omits a task's wording or due date, or requests something that is no longer a task. */
function misstatesTasks({text, concerned}: ResolutionLetterTable, tasks: readonly ResolutionTaskTable[]): boolean {
  const says = (phrase: string) => text.replace(/\s|พ\.ศ\./g, '').includes(phrase.replace(/\s|พ\.ศ\./g, ''))
  // Find the tasks that a letter to a group, such as 'all agencies', refers to by searching the letter for each task's
  // text. Matching on the group name would miss some, because a task loses that name when one agency's part is
  // corrected.
  const named = !concerned || letterAddresseeByUnitGroup.has(concerned) ? tasks.filter(({what}) => says(what)) : []
  const own = [...filterTasksByOwner(tasks, concerned ?? ''), ...named]
  if (own.length === 0) return hasTaskRequests(text) && says(thai('resolutionLetter.toDo'))
  const datedRequests = text.match(/^ขอให้.* ภายในวันที่/gm) ?? []
  if (datedRequests.length > groupResolutionTasks(own).filter(({dueOn}) => dueOn).length) return true
  return own.some(({what, dueOn}) => !says(what) || (dueOn !== null && !says(formatDay(dueOn, 'th', 'long'))))
}

/**
 * Whether a letter is outdated: a task was corrected after the letter was written, or the resolution or meeting number
 * was corrected after it was issued.
 */
export async function isResolutionLetterOutdated(db: Reader, letterId: string) {
  const found = await findLetterWithResolution(db, letterId)
  if (!found) return false
  const {resolution, letter} = found
  if ((await wasTaskCorrectedSince(db, letter)) && misstatesTasks(letter, await listResolutionTasks(db, resolution.id)))
    return true
  const issued = await loadLastEditionModel<ReturnType<typeof letterSheet> & {opening?: string}>(
    db,
    resolutionLetterTemplate.name,
    letterId,
  )
  if (!issued) return false
  const {meetingNumber, opening = '', resolved} = issued
  const number = meetingNumberOf(resolution)
  // Older archived letters, from before their wording became editable, have no `meetingNumber` field. For those, look
  // for the number in the opening sentence.
  const isSameMeeting = meetingNumber ? meetingNumber === number : opening.includes(`ในการประชุมครั้งที่ ${number}`)
  // Earlier releases printed the vote with the label that pages show.
  const wordings = [resolvedLines(resolution), resolvedLines(resolution, formatVoteCount(resolution, thai))]
  return !isSameMeeting || !wordings.some((lines) => lines.join() === resolved.join())
}

const meetingNumberOf = ({number, year}: ResolutionForLetter): string => `${number}/${year}`
const paragraphsOf = (text: string): string[] => text.split('\n').filter((line) => line.trim() !== '')

const resolvedLines = (resolution: ResolutionForLetter, count = describeVoteInDocument(resolution)): string[] =>
  formatResolutionLines(resolution, hasVoteCount(resolution) ? [count] : [], thai).flatMap(paragraphsOf)

const defaultLetterBody = `
  ด้วย{คณะกรรมการ} ในการประชุมครั้งที่ {ครั้งที่ประชุม} เมื่อวันที่ {วันประชุม} ได้พิจารณาเรื่อง {ชื่อเรื่อง} แล้วมีมติ ดังนี้
  {มติ}
  {ข้อความต่อจากมติ}`

const letterBody = (resolution: ResolutionForLetter, letter: ResolutionLetterTable) =>
  buildBodyFromStandardWording({
    kind: 'resolution-letter',
    unitId: resolution.unitId,
    shipped: defaultLetterBody,
    required: {
      คณะกรรมการ: prependSpaceIfAbbreviated(resolution.committeeName),
      ครั้งที่ประชุม: meetingNumberOf(resolution),
      วันประชุม: formatDay(resolution.heldOn, 'th', 'long'),
      มติ: resolvedLines(resolution).flatMap(linesToBlocks),
      ข้อความต่อจากมติ: paragraphsOf(letter.text).flatMap(linesToBlocks),
    },
    optional: {ชื่อเรื่อง: resolution.title.replace(/^เรื่อง\s+/, '')},
  })

function letterSheet(
  resolution: ResolutionForLetter,
  row: ResolutionLetterTable,
  office: string,
  document: DocumentBody,
) {
  const {committeeName, secrecy} = resolution
  return {
    title: `แจ้งมติ${prependSpaceIfAbbreviated(committeeName)}`,
    crumbs: [],
    back: resolutionItemPath(resolution),
    secrecy: secrecy === 'open' ? null : thai(`agenda.secrecy.${secrecy}`),
    letter: row.letter,
    office,
    date: row.sentOn === null ? null : formatDay(row.sentOn, 'th', 'long'),
    to: row.addressee,
    enclosure: row.enclosure,
    meetingNumber: meetingNumberOf(resolution),
    document: toDocumentView(document),
    // `isResolutionLetterOutdated` reads these lines from the archived letter.
    resolved: resolvedLines(resolution),
    responsibleUnit: formatSecretariatName(committeeName),
  }
}
