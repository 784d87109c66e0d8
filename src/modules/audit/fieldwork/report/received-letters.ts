// What the audited agency has been sent: its letters, and the audit dates that they state.

import {type Ability, can, type Reader} from '#core'
import {type DocumentTemplate, findLastEditionNumber} from '#services/documents'
import type {Day, Lang} from '#thai'
import {listSlotsTrimmedAtDeparture} from '../../planning/schedule/slot.store.ts'
import {enclosingSpan, formatDateSpan} from '../../planning/schedule/working-time.ts'
import {type EngagementRow, engagementById} from '../engagement/engagement.store.ts'
import {findFieldworkSpan} from '../engagement/engagement.ts'
import {auditNoticeLetter} from '../engagement/notice.page.ts'
import {compareScheduledAndNotifiedDates, rescheduleLetter} from '../engagement/reschedule-letter.paper.ts'
import type {DistributionTable} from '../engagement/tables.ts'
import {
  type AgencyLetter,
  isArchivedForOneAgency,
  isFirstAgencyLetter,
  listDraftLetters,
  listResultLetters,
  mayDraftLetterShowOthers,
} from './agency-letter.ts'
import {coveringLetter} from './covering-letter.paper.ts'
import {draftReportLetter} from './draft-letter.page.ts'
import {engagementReportMemo} from './report.paper.ts'

export type ReceivedLetter = {
  name: string
  label: string
  template: DocumentTemplate
  subjectId: string
  entry: Pick<DistributionTable, 'letter' | 'sentOn'>
}

/** Lists the archived documents that were sent to the audited agency and hold nothing about another agency. */
export async function listReceivedLetters(
  db: Reader,
  engagement: EngagementRow,
  today: Day,
): Promise<ReceivedLetter[]> {
  const {id, agencyId, noticeLetter, notifiedOn} = engagement
  const letters: ReceivedLetter[] = []
  async function add(
    name: string,
    label: string,
    template: DocumentTemplate,
    entry: ReceivedLetter['entry'],
    subjectId = id,
  ) {
    if ((await findLastEditionNumber(db, template.name, subjectId)) > 0)
      letters.push({name, label, template, subjectId, entry})
  }
  if (notifiedOn)
    await add('notice', 'distribution.paper.notice', auditNoticeLetter, {
      letter: noticeLetter ?? '',
      sentOn: notifiedOn,
    })

  const {last, periods = {}} = (await compareScheduledAndNotifiedDates(db, engagement, today)) ?? {}
  // Only the latest archived letter can be opened, so none is offered if that one was withdrawn.
  if (last && last.id === Object.keys(periods).at(-1))
    await add('new-dates', 'auditee.letters.newDates', rescheduleLetter(), last)

  for (const letter of await listDraftLetters(db, engagement)) {
    if (!letter.entry || letter.agencyId !== agencyId) continue
    if (isFirstAgencyLetter(letter) && (await mayDraftLetterShowOthers(db, engagement))) continue
    await add(`draft-${letter.id}`, 'distribution.paper.draft-report', draftReportLetter, letter.entry, letter.id)
  }

  const [result, ...ofOthers] = await listResultLetters(db, engagement)
  if (!result?.entry) return letters
  if (ofOthers.length === 0 || (await isArchivedForOneAgency(db, coveringLetter.name, id)))
    await add('result', 'auditee.letters.result', coveringLetter, result.entry)
  if (ofOthers.length === 0) await add('report', 'distribution.paper.report', engagementReportMemo, result.entry)
  return letters
}

/**
 * Lists the sent letters about a finding, for an agency that has no page of the audit's notice. A letter is left out
 * unless the reader may see all of its findings.
 */
export async function listFurtherLettersOnFinding(
  db: Reader,
  ability: Ability,
  {id, engagementId}: {id: string; engagementId: string | null},
): Promise<ReceivedLetter[]> {
  const engagement = engagementId && (await engagementById(db, engagementId))
  if (!engagement) return []
  const select = (letters: AgencyLetter[], name: string, label: string, template: DocumentTemplate) =>
    letters.flatMap(({id: subjectId, entry, findings}) =>
      entry &&
      subjectId !== engagement.id &&
      findings.some((finding) => finding.id === id) &&
      findings.every((finding) => can(ability, 'answer', 'Finding', finding))
        ? {name, label, template, subjectId, entry}
        : [],
    )
  return [
    ...select(await listDraftLetters(db, engagement), 'draft', 'distribution.paper.draft-report', draftReportLetter),
    ...select(await listResultLetters(db, engagement), 'result', 'auditee.letters.result', coveringLetter),
  ]
}

/**
 * Formats the audit dates of the agency's last letter, or the real dates once fieldwork has ended. Dates that were moved
 * are not shown before their letter.
 */
export async function formatNotifiedDates(db: Reader, engagement: EngagementRow, today: Day, lang: Lang) {
  const fieldwork = findFieldworkSpan(engagement)
  if (fieldwork) return formatDateSpan(fieldwork, lang)
  const dates = await compareScheduledAndNotifiedDates(db, engagement, today)
  if (!dates) return null
  const span = dates.differs ? null : enclosingSpan(await listSlotsTrimmedAtDeparture(db, engagement, today))
  return span ? formatDateSpan(span, lang) : dates.notified
}
