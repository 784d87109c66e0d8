// The table of a round's agencies on the engagement's page, and the warnings about their dates.

import {can, type Reader} from '#core'
import {type Day, formatDay} from '#thai'
import {callout, type PageViewerContext} from '#web'
import {listSlotsTrimmedAtDeparture} from '../../planning/schedule/slot.store.ts'
import {enclosingSpan, formatDateSpan} from '../../planning/schedule/working-time.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementPath, isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import {isNoticeUnsent, noticePrintPath} from '../engagement/notice.page.ts'
import {isRescheduleLetterDue, rescheduleLetterPath} from '../engagement/reschedule-letter.paper.ts'
import {
  draftLetterPrintPath,
  listDraftLetters,
  listResultLetters,
  resultLetterPrintPath,
} from '../report/agency-letter.ts'
import {listAuditedAgencies, listEngagementAgencies} from './engagement-agency.store.ts'
import {
  canChangeAgencies,
  canOpenAgenciesForm,
  type EngagementAgency,
  engagementAgenciesPath,
  findVisitSpan,
  isAuditRound,
  responseLetterPath,
} from './engagement-agency.ts'
import {listAgenciesWithVisits, listVisitsOutside} from './visit-dates.ts'

/** Builds one row for each agency, with its dates, its letters and its response. Returns null for a single agency. */
export async function loadAgenciesCard(
  db: Reader,
  engagement: EngagementRow,
  {ability, lang, t, today}: PageViewerContext,
) {
  const all = await listEngagementAgencies(db, engagement.id)
  if (!isAuditRound(all)) return null
  const visited = await listAgenciesWithVisits(db, engagement, today)
  const readsFindings = can(ability, 'inspect', 'Finding', {unitId: engagement.unitId})
  const drafts = readsFindings ? await listDraftLetters(db, engagement) : []
  const results = readsFindings ? await listResultLetters(db, engagement) : []
  const day = (of: Day) => formatDay(of, lang, 'short')
  const toLink = (key: string, href: string, sentOn: Day | null | undefined) => ({
    text: sentOn ? t(`engagementAgency.sent.${key}`, {day: sentOn}) : t(`engagementAgency.unsent.${key}`),
    href,
  })
  const rows = all.map((stored) => {
    const agency = visited.find(({id}) => id === stored.id) ?? stored
    const {agencyId, agencyName: name, notifiedOn, withdrawnOn, withdrawnReason} = agency
    const own = drafts.filter((letter) => letter.agencyId === agencyId)
    const findings = own.flatMap((letter) => letter.findings).filter(({state}) => state !== 'withdrawn')
    const awaited = findings.find(({state}) => state === 'issued')
    const dueOn = (awaited ?? findings[0])?.answerDueOn ?? engagement.responseDueOn
    const respondedOn =
      findings
        .flatMap((it) => it.respondedOn ?? [])
        .sort()
        .at(-1) ?? null
    const visit = findVisitSpan(agency)
    const recordsLetter = awaited && can(ability, 'follow-up', 'Finding', engagement)
    return {
      name,
      note: withdrawnOn
        ? t('engagementAgency.withdrawn', {reason: withdrawnReason ?? ''})
        : agency.isAudited
          ? visit && formatDateSpan(visit, lang)
          : t('engagementAgency.notAudited'),
      letters: [
        ...(notifiedOn || isNoticeUnsent(engagement, agency)
          ? [toLink('notice', noticePrintPath(agency), notifiedOn)]
          : []),
        ...own
          .filter(({entry}) => entry || engagement.fieldworkEndedOn)
          .map((letter) => toLink('draft', draftLetterPrintPath(letter), letter.entry?.sentOn)),
        ...results
          .filter((letter) => letter.agencyId === agencyId)
          .map((letter) => toLink('result', resultLetterPrintPath(letter), letter.entry?.sentOn)),
      ],
      findings: readsFindings && !withdrawnOn && engagement.startedOn ? String(findings.length) : null,
      response: awaited
        ? dueOn && t(dueOn < today ? 'engagementAgency.overdue' : 'engagementAgency.dueOn', {day: dueOn})
        : respondedOn &&
          (dueOn && dueOn < respondedOn ? t('engagementAgency.late', {day: respondedOn}) : day(respondedOn)),
      record: recordsLetter ? responseLetterPath(engagement.id, agencyId) : null,
    }
  })
  const changes = can(ability, 'lead', 'Engagement', engagement) && canOpenAgenciesForm(engagement, visited)
  const label = t(canChangeAgencies(engagement) ? 'engagementAgency.change' : 'engagementAgency.correctDates')
  return {rows, change: changes ? {label, href: engagementAgenciesPath(engagement.id)} : null}
}

/** Tells the chief audit executive about letters that the agencies' dates call for. */
export async function loadVisitWarnings(db: Reader, engagement: EngagementRow, {ability, t, today}: PageViewerContext) {
  if (!can(ability, 'lead', 'Engagement', engagement) || isEngagementClosedOrCancelled(engagement)) return []
  const {id, notifiedOn, fieldworkEndedOn} = engagement
  const warn = (title: string, text: string, href: string) => ({...callout('attention', title), items: [{text, href}]})
  const agencies = fieldworkEndedOn ? [] : await listAuditedAgencies(db, id)
  const span = agencies.length > 1 ? enclosingSpan(await listSlotsTrimmedAtDeparture(db, engagement, today)) : null
  const namesOf = (some: EngagementAgency[]) => some.map(({agencyName}) => agencyName).join(', ')
  const outside = namesOf(listVisitsOutside(agencies, span))
  const unsent = notifiedOn ? namesOf(agencies.filter((it) => isNoticeUnsent(engagement, it))) : ''
  return [
    ...(outside
      ? [
          warn(
            t('engagementAgency.outside', {...span, agencies: outside}),
            t('engagementAgency.change'),
            engagementAgenciesPath(id),
          ),
        ]
      : []),
    ...(unsent
      ? [
          warn(
            t('engagementAgency.notNotified', {agencies: unsent}),
            t('engagement.form.notice.title'),
            `${engagementPath(id)}/notice`,
          ),
        ]
      : []),
    ...((await isRescheduleLetterDue(db, engagement, today))
      ? [warn(t('engagement.newDays.due'), t('engagement.form.newDays.title'), rescheduleLetterPath(id))]
      : []),
  ]
}
