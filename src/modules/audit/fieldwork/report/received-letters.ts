// What an agency has been sent: its letters, and the audit dates that they state.

import type {Reader} from '#core'
import {type DocumentTemplate, findLastEditionNumber} from '#services/documents'
import type {Day, Lang} from '#thai'
import {listSlotsTrimmedAtDeparture} from '../../planning/schedule/slot.store.ts'
import {enclosingSpan, formatDateSpan} from '../../planning/schedule/working-time.ts'
import {type EngagementAgency, findVisitSpan, isAgencyAudited} from '../agency/engagement-agency.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {findFieldworkSpan} from '../engagement/engagement.ts'
import {auditNoticeLetter} from '../engagement/notice.page.ts'
import {compareScheduledAndNotifiedDates, rescheduleLetter} from '../engagement/reschedule-letter.paper.ts'
import type {DistributionTable} from '../engagement/tables.ts'
import {
  isArchivedForOneAgency,
  isFirstAgencyLetter,
  listDraftLetters,
  listEarlierResultLetters,
  listResultLetters,
  mayDraftLetterShowOthers,
  selectAgencyRows,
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
  /** The archived edition, if it is not the latest. */
  edition?: number
}

/** Lists the archived documents that were sent to an agency and hold nothing about another agency. */
export async function listReceivedLetters(
  db: Reader,
  engagement: EngagementRow,
  agency: EngagementAgency,
  today: Day,
): Promise<ReceivedLetter[]> {
  const {id, noticeLetter, notifiedOn} = agency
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

  const {last, periods = {}} = (await compareScheduledAndNotifiedDates(db, engagement, agency, today)) ?? {}
  // Only the latest archived letter can be opened, so none is offered if that one was withdrawn.
  if (last && last.id === Object.keys(periods).at(-1))
    await add('new-dates', 'auditee.letters.newDates', rescheduleLetter(), last)

  for (const letter of await selectAgencyRows(db, agency, await listDraftLetters(db, engagement))) {
    if (!letter.entry) continue
    if (isFirstAgencyLetter(letter) && (await mayDraftLetterShowOthers(db, engagement))) continue
    await add(`draft-${letter.id}`, 'distribution.paper.draft-report', draftReportLetter, letter.entry, letter.id)
  }

  const [result] = await selectAgencyRows(db, agency, await listResultLetters(db, engagement))
  if (!result) return letters
  for (const earlier of await listEarlierResultLetters(db, result)) {
    const letter = {name: `result-${earlier.edition}`, label: 'auditee.letters.earlierResult', template: coveringLetter}
    letters.push({...letter, ...earlier, subjectId: result.id})
  }
  if (!result.entry) return letters
  if (!result.isShared || (await isArchivedForOneAgency(db, coveringLetter.name, result.id)))
    await add('result', 'auditee.letters.result', coveringLetter, result.entry, result.id)
  if (!result.isShared) await add('report', 'distribution.paper.report', engagementReportMemo, result.entry, result.id)
  return letters
}

/**
 * Formats the audit dates of the agency's last letter, or the real dates once fieldwork has ended. Dates that were moved
 * are not shown before their letter.
 */
export async function formatNotifiedDates(
  db: Reader,
  engagement: EngagementRow,
  agency: EngagementAgency,
  today: Day,
  lang: Lang,
) {
  if (!isAgencyAudited(agency)) return null
  const visit = findVisitSpan(agency)
  const fieldwork = findFieldworkSpan(engagement)
  if (fieldwork) return formatDateSpan(visit ?? fieldwork, lang)
  const dates = await compareScheduledAndNotifiedDates(db, engagement, agency, today)
  if (!dates) return null
  const span = dates.differs ? null : (visit ?? enclosingSpan(await listSlotsTrimmedAtDeparture(db, engagement, today)))
  return span ? formatDateSpan(span, lang) : dates.notified
}
