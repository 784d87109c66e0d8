import {type Action, can, type Translate} from '#core'
import {decisionStateBadge} from '#services/approvals'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {fiscalYearOf, formatDay, type Lang} from '#thai'
import {callout, confirmButton, fact, type PageViewerContextWithActor, type Panel} from '#web'
import type {ApprovalRequestSummary} from '../../paper-refs.ts'
import {newSlotPath} from '../../planning/schedule/slot.ts'
import {enclosingSpan, formatDateSpan} from '../../planning/schedule/working-time.ts'
import {
  canOpenAgenciesForm,
  engagementAgenciesPath,
  isAgencyAudited,
  isAuditRound,
} from '../agency/engagement-agency.ts'
import {suggestNextEngagementStep} from '../stage/next-step.page.ts'
import {isReportedOnPaper} from './at-report.ts'
import {engagementCorrectionMenu} from './correction.ts'
import {type EngagementRow, formatEngagementAgencies} from './engagement.store.ts'
import {
  engagementPath,
  engagementStateSequence,
  engagementsPath,
  findFieldworkSpan,
  isConsulting,
  isEngagementClosedOrCancelled,
  nextEngagementState,
} from './engagement.ts'
import {buildEngagementSectionLinks} from './engagement-sections.page.ts'
import {engagementTabs} from './engagement-tabs.page.ts'
import {canRecordScannedReport, listEngagementBlockers} from './gates.ts'
import type {EngagementWithRelatedRecords} from './read-engagement.ts'
import type {EngagementState, EngagementTable} from './tables.ts'

/** Builds the menu entry for the next step that the chief audit executive can record from paper. */
function fromPaperMenu(file: EngagementWithRelatedRecords, t: Translate) {
  const {engagement} = file
  const entry = (name: string, end: string) => [
    {label: t(`auditPaper.${name}.title`), href: `${engagementPath(engagement.id)}/${end}`, icon: 'pencil'},
  ]
  if (engagement.state === 'planned' && !isConsulting(engagement)) return entry('underWay', 'from-paper')
  return canRecordScannedReport(file) ? entry('reported', 'report/from-paper') : []
}

const tones: Record<EngagementState, string> = {
  planned: 'neutral',
  notified: 'info',
  'programme-approved': 'info',
  fieldwork: 'attention',
  'draft-report': 'attention',
  response: 'attention',
  'final-report': 'info',
  'follow-up': 'info',
  closed: 'good',
  cancelled: 'neutral',
}

export const engagementBadge = ({state}: Pick<EngagementTable, 'state'>, t: Translate) => ({
  tone: tones[state],
  label: t(`engagement.state.${state}`),
})

export const formatEngagementNumber = (
  {number, fiscalYear}: Pick<EngagementTable, 'number' | 'fiscalYear'>,
  t: Translate,
): string => t('engagement.numbered', {number, year: fiscalYear})

/** For each status, the path suffix of the form that moves an engagement into that status. */
const formPathByState: Partial<Record<EngagementState, string>> = {
  notified: '/notice',
  'programme-approved': '/programme',
  fieldwork: '/start',
  'draft-report': '/fieldwork-end',
  response: '/draft-report',
  'final-report': '/report',
  'follow-up': '/report',
  closed: '/closure',
}

/**
 * The statuses that any team member can move an engagement into, on the programme and report pages. Only the chief
 * audit executive takes the other steps.
 */
const teamSteps = new Set<EngagementState>(['programme-approved', 'final-report', 'follow-up'])

const isFollowedUp = (row: EngagementTable) => ['follow-up', 'closed'].includes(row.state) && !isReportedOnPaper(row)

type EngagementPageData = {
  engagement: EngagementRow & {planYear: number | null}
  file: EngagementWithRelatedRecords
  /** The date that Today shows for an outstanding response. A rule or an amended finding can differ from the letter. */
  openResponseDueOn?: string | undefined
  makeRoom: string | null
  panels: Panel[]
  papers: ApprovalRequestSummary[]
  history: RecordTimeline
}

export function engagementPage(read: EngagementPageData, reader: PageViewerContextWithActor) {
  const {engagement, file, panels, papers, history} = read
  const {ability, lang, today, t} = reader
  const path = engagementPath(engagement.id)
  const may = (action: Action<'Engagement'>) =>
    !isEngagementClosedOrCancelled(engagement) && can(ability, action, 'Engagement', engagement)
  const works = may('work')
  const audited = file.agencies.filter(isAgencyAudited)
  const isRound = isAuditRound(file.agencies)
  const prints = [
    ...(nextEngagementState(engagement) === 'notified'
      ? [
          {
            label: t('engagement.print.noticeDraft'),
            href: `${path}/notice/print${isRound ? '?all' : ''}`,
            icon: 'printer',
          },
        ]
      : []),
    ...(engagement.noticeLetter === null || isRound
      ? []
      : [{label: t('engagement.print.notice'), href: `${path}/notice/print`, icon: 'printer'}]),
    {label: t('engagement.print.plan'), href: `${path}/plan/print`, icon: 'printer'},
    ...(isFollowedUp(engagement) && can(ability, 'inspect', 'Finding', {unitId: engagement.unitId})
      ? [{label: t('engagement.print.followUp'), href: `${path}/follow-up/print`, icon: 'printer'}]
      : []),
  ]
  const gate = buildNextStepPanel(engagement, file, (to) => may(teamSteps.has(to) ? 'work' : 'lead'), today, t)
  const cancel = may('lead') && engagement.reportSubmittedOn === null ? `${path}/cancellation` : null
  const notices = [...buildNotices(read, t), ...buildMissedDaysNotices(read, may('lead'), reader)]
  return {
    title: engagement.title,
    crumbs: [
      {label: t('engagement.many'), href: engagementsPath},
      {label: formatEngagementNumber(engagement, t), href: null},
    ],
    badge: engagementBadge(engagement, t),
    lead: [
      formatEngagementNumber(engagement, t),
      t(`audit.kind.${engagement.kind}`),
      formatEngagementAgencies(engagement),
    ].join(' · '),
    notices,
    warnings: notices.filter(({tone}) => tone !== 'info'),
    // Where the engagement came from is background, and follows its content.
    origins: notices.filter(({tone}) => tone === 'info'),
    path: buildProgressSteps(engagement, file, lang, t),
    gate,
    next: suggestNextEngagementStep(file, {isFree: Boolean(gate?.go), makeRoom: read.makeRoom}, reader),
    objectives: buildObjectiveRows(file, path, works, t),
    addObjective: works ? `${path}/objectives/new` : null,
    plan: (['scope', 'criteria', 'risks'] as const).map((part) => ({
      label: t(`engagement.plan.${part}`),
      text: engagement[part],
    })),
    editPlan: works ? `${path}/plan` : null,
    conclusion: engagement.conclusion,
    conclude: works && !isConsulting(engagement) ? `${path}/conclusion` : null,
    advice: isConsulting(engagement) ? buildAdvicePanel(engagement, path, works, lang, t) : null,
    tabs: engagementTabs(engagement, reader, null, {
      papers: file.papers.length,
      findings: file.findings.filter(({state}) => state !== 'withdrawn').length,
    }),
    rooms: buildEngagementSectionLinks(file, reader),
    facts: buildFactRows(read, lang, t),
    papers: papers.map((approvalRequest) => ({
      ...approvalRequest,
      badge: decisionStateBadge(approvalRequest.state, t),
    })),
    prints,
    cancel,
    menu: [
      ...prints,
      {label: t('auditReferral.many'), href: `${path}/referrals`, icon: 'flag'},
      ...(may('lead') && canOpenAgenciesForm(engagement, audited)
        ? [{label: t('engagementAgency.change'), href: engagementAgenciesPath(engagement.id), icon: 'pencil'}]
        : []),
      ...(may('lead') ? fromPaperMenu(file, t) : []),
      ...(can(ability, 'lead', 'Engagement', engagement) ? engagementCorrectionMenu(engagement, t) : []),
      ...(cancel ? [{label: t('engagement.form.cancellation.title'), href: cancel, icon: 'close'}] : []),
    ],
    panels,
    ...toHistoryViewModel(history),
  }
}

function buildNotices({engagement}: EngagementPageData, t: Translate) {
  const notice = (tone: string, key: string, values: Record<string, string>, text: string | null) =>
    callout(tone, t(`engagement.notice.${key}`, values), text)
  const {cancelReason, specialReason, specialLetter, agencyClosedOn, agencyName, planYear} = engagement
  const isRemoved = engagement.planItemId !== null && planYear === null
  return [
    ...(cancelReason === null ? [] : [notice('neutral', 'cancelled', {}, cancelReason)]),
    ...((planYear ?? 0) > engagement.fiscalYear ? [notice('info', 'carried', {year: `${planYear}`}, null)] : []),
    ...(isRemoved ? [notice('attention', 'dropped', {}, t('engagement.notice.droppedText'))] : []),
    ...(agencyClosedOn === null ? [] : [notice('attention', 'agencyClosed', {name: agencyName}, null)]),
    ...(specialReason === null
      ? []
      : [
          notice(
            'info',
            specialLetter ? 'special' : 'specialWithoutLetter',
            {letter: specialLetter ?? ''},
            specialReason,
          ),
        ]),
  ]
}

/** Says that all scheduled days passed before fieldwork began, and offers new dates to a user who may schedule. */
function buildMissedDaysNotices(
  {engagement, file: {small}}: EngagementPageData,
  schedules: boolean,
  {today, t}: PageViewerContextWithActor,
) {
  const isMissed = small.slot.length > 0 && small.slot.every(({toDay}) => toDay !== null && toDay < today)
  if (!isMissed || engagement.startedOn !== null || isEngagementClosedOrCancelled(engagement)) return []
  const href = newSlotPath(fiscalYearOf(today), `engagement.${engagement.id}`)
  const items = schedules ? [{text: t('engagement.notice.reschedule'), href}] : []
  return [{...callout('attention', t('engagement.notice.missed'), t('engagement.notice.missedText')), items}]
}

/** The states of the engagement, each with the day it was reached. */
function buildProgressSteps(
  engagement: EngagementRow,
  {small}: EngagementWithRelatedRecords,
  lang: Lang,
  t: Translate,
) {
  const path = engagementStateSequence(engagement)
  const reached = engagement.state === 'cancelled' ? -1 : path.indexOf(engagement.state)
  return path.map((state, at) => {
    const taken = small.step.findLast(({words: text}) => text === state)?.fromDay ?? null
    return {
      label: t(`engagement.state.${state}`),
      on:
        taken !== null && at <= reached && (at > 0 || taken <= (engagement.notifiedOn ?? taken))
          ? formatDay(taken, lang, 'short')
          : null,
      done: at < reached || (at === reached && state === 'closed'),
      current: at === reached && state !== 'closed',
      place: String(at + 1),
    }
  })
}

/** Builds the panel that shows the engagement's next step and what still blocks it. */
function buildNextStepPanel(
  engagement: EngagementRow,
  file: EngagementWithRelatedRecords,
  may: (to: EngagementState) => boolean,
  today: string,
  t: Translate,
) {
  const to = nextEngagementState(engagement)
  if (to === null) return null
  const blocks = listEngagementBlockers(to, file, today)
  return {
    title: t('engagement.gate.title', {step: t(`engagement.go.${to}`)}),
    sentence:
      blocks.length > 0
        ? t('engagement.gate.blocked', {count: blocks.length})
        : t(may(to) ? 'engagement.gate.free' : 'engagement.gate.freeForHead'),
    tone: blocks.length === 0 ? 'good' : 'attention',
    blocks: blocks.map(({message, href}) => ({text: t(message.key, message.values), href})),
    go:
      may(to) && blocks.length === 0
        ? {href: `${engagementPath(engagement.id)}${formPathByState[to]}`, label: t(`engagement.go.${to}`)}
        : null,
  }
}

function buildObjectiveRows({small}: EngagementWithRelatedRecords, path: string, works: boolean, t: Translate) {
  return [...small.objective]
    .sort((a, b) => (a.amount ?? 0) - (b.amount ?? 0))
    .map(({id, words: text, more}) => ({
      objective: text ?? '',
      conclusion: more,
      edit: works ? `${path}/objectives/${id}/edit` : null,
      conclude: works ? `${path}/objectives/${id}/conclusion` : null,
      removal: works
        ? confirmButton(
            {
              action: `${path}/objectives/${id}/removal`,
              label: t('engagement.objective.remove'),
              what: t('engagement.objective.removeWhat'),
              danger: true,
            },
            t,
          )
        : null,
    }))
}

const buildAdvicePanel = (engagement: EngagementRow, path: string, works: boolean, lang: Lang, t: Translate) => ({
  facts: [
    fact(t('engagement.advice.askedBy'), engagement.askedBy),
    fact(t('engagement.advice.askedOn'), engagement.askedOn && formatDay(engagement.askedOn, lang, 'long')),
  ],
  answer: engagement.answer,
  agree: works ? `${path}/agreement` : null,
  reply: works ? `${path}/answer` : null,
})

function buildFactRows(
  {engagement, file: {small, agencies}, openResponseDueOn}: EngagementPageData,
  lang: Lang,
  t: Translate,
) {
  // A round has a table of each agency's letters.
  const ifSingle = <Fact>(...facts: Fact[]) => (isAuditRound(agencies) ? [] : facts)
  const {responseDueOn: statedOn} = engagement
  const responseDueOn = openResponseDueOn ?? statedOn
  const stated = statedOn && statedOn !== responseDueOn ? t('engagement.fact.letterDueOn', {day: statedOn}) : null
  const dayFact = (key: string, day: string | null, note: string | null = null) =>
    day === null ? [] : [fact(t(`engagement.fact.${key}`), formatDay(day, lang, 'long'), {note})]
  const span =
    findFieldworkSpan(engagement) ??
    enclosingSpan(small.slot.flatMap(({fromDay, toDay}) => (fromDay && toDay ? {fromDay, toDay} : [])))
  const hours = small.hours.reduce((sum, {amount}) => sum + (amount ?? 0), 0) / 60
  return [
    ...ifSingle(fact(t('engagement.fact.agency'), engagement.agencyName)),
    fact(t('engagement.fact.auditDates'), span && formatDateSpan(span, lang)),
    fact(t('engagement.fact.personDays'), t('engagement.fact.days', {count: engagement.personDays}), {
      note: hours > 0 ? t('engagement.fact.hoursUsed', {hours}) : null,
    }),
    ...dayFact('specialDueOn', engagement.specialDueOn),
    ...ifSingle(...dayFact('notifiedOn', engagement.notifiedOn, engagement.noticeLetter)),
    ...dayFact('programmeApprovedOn', engagement.programmeApprovedOn),
    ...dayFact('startedOn', engagement.startedOn),
    ...dayFact('fieldworkEndedOn', engagement.fieldworkEndedOn),
    ...ifSingle(
      ...dayFact('draftIssuedOn', engagement.draftIssuedOn),
      ...dayFact('responseDueOn', responseDueOn, stated),
    ),
    ...dayFact('reportSubmittedOn', engagement.reportSubmittedOn),
    ...dayFact('reportDecidedOn', engagement.reportDecidedOn),
    ...dayFact('closedOn', engagement.closedOn),
  ]
}
