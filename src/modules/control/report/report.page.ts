import {can, type Deps} from '#core'
import {daysBetween, fiscalYearEnd, formatDay} from '#thai'
import type {PageViewerContext} from '#web'
import {listReportAssessments} from '../assessment/assessment.store.ts'
import {isAssessmentOverdue} from '../assessment/assessment.ts'
import {assessmentPath, mapControlComponents, reportPath, reportSubject, reviewSubject} from '../control.ts'
import {
  buildControlFormLink,
  type ControlPageSection,
  type ControlPageView,
  controlStateBadge,
  toLabelledFacts,
} from '../page.ts'
import type {AssessmentTable, ReportTable, ReviewTable} from '../tables.ts'
import {loadReportDeadlines} from './deadline.ts'
import {hasReportNoRecordedWork, isReportAmendable} from './report.actions.ts'
import {findControlReview} from './report.store.ts'
import {getManagementControlConclusion, isControlReportOpen, isDisputedByAuditors, parseMergedReport} from './report.ts'

const stepsDone = {collecting: 0, merged: 2, reviewed: 3, proposed: 3, signed: 4, sent: 5}

/** Builds the section that lists the agencies' assessments, with unsubmitted ones first. */
function agenciesSection(
  report: ReportTable,
  called: (AssessmentTable & {agency: string})[],
  {today, t}: PageViewerContext,
) {
  const owing = called.filter(({submittedOn}) => submittedOn === null)
  const late = (until: string) => t('control.lateBy', {number: daysBetween(report.dueOn, until)})
  const entries = [...owing, ...called.filter(({submittedOn}) => submittedOn !== null)].map((it) => {
    const badge = controlStateBadge(it.state, t)
    const since =
      it.submittedOn ??
      (isControlReportOpen(report) && isAssessmentOverdue(it, report.dueOn, today) ? today : report.dueOn)
    const label = `${badge.label} · ${late(since)}`
    return {
      name: it.agency,
      href: assessmentPath(it.id),
      badge: since > report.dueOn ? {tone: it.submittedOn ? badge.tone : 'attention', label} : badge,
    }
  })
  const note = t('control.sentOf', {sent: called.length - owing.length, called: called.length, day: report.dueOn})
  return {id: 'agencies', title: t('control.field.agencies'), note, entries}
}

function reviewSection(
  review: ReviewTable | undefined,
  isAuditor: boolean,
  {lang, t}: PageViewerContext,
): ControlPageSection {
  const section = {id: 'review', title: t('control.form.6')}
  if (!review || (review.state === 'draft' && !isAuditor)) return {...section, note: t('control.none.review')}
  const {state, opinion, risksSeen, observations, signedOn} = review
  const payload = {
    state: t(`control.state.${state}`),
    opinion: t(`control.opinion.${opinion}`),
    risksSeen,
    observations,
  }
  return {...section, facts: toLabelledFacts({...payload, signedOn: signedOn && formatDay(signedOn, lang, 'short')}, t)}
}

export async function reportPage(deps: Deps, report: ReportTable, reader: PageViewerContext): Promise<ControlPageView> {
  const {ability, lang, t} = reader
  const {id, state, fiscalYear, signedOn, sentOn, letter, addressee} = report
  const [called, review, lastDay] = await Promise.all([
    listReportAssessments(deps.db, id),
    findControlReview(deps.db, id),
    loadReportDeadlines(deps),
  ])
  const canEdit = can(ability, 'edit', reportSubject, report)
  const isAuditor = can(ability, 'write', reviewSubject, report)
  const link = (name: string, path: string) => buildControlFormLink(name, `${reportPath(id)}/${path}`, t)
  const {onPaper, amends} = parseMergedReport(report) ?? {}
  const merged = state === 'collecting' || onPaper ? null : parseMergedReport(report)
  const open = isControlReportOpen(report)
  const short = (day: string | null | undefined) => (day ? formatDay(day, lang, 'short') : null)
  const days = [null, null, review?.state === 'signed' ? review.signedOn : null, signedOn, sentOn]
  const done = stepsDone[state]
  const isOver = reader.today >= fiscalYearEnd(fiscalYear)
  const missing = merged?.missing.length ?? 0
  const verdict = merged && !merged.onPaper ? t(`control.verdict.${getManagementControlConclusion(merged)}`) : null
  const print = (form: number) => ({label: t(`control.form.${form}`), href: `${reportPath(id)}/print/${form}`})
  const merge = canEdit && open && called.some(({submittedOn}) => submittedOn) && link('merge', 'merge')
  const write = isAuditor && open && merged && link('review', 'review')
  const sign = review && can(ability, 'sign', reviewSubject, report) && link('sign', 'review/signature')
  return {
    title: t('control.name.report', {fiscalYear}),
    badge: controlStateBadge(state, t),
    lead: sentOn
      ? t('control.sentOn', {day: sentOn, letter: letter ?? ''})
      : amends?.sentOn
        ? t('control.firstSentOn', {day: amends.sentOn})
        : t('control.lastDay', {day: lastDay(fiscalYear) ?? ''}),
    way: days.map((day, at) => ({
      ...{place: at + 1, label: t(`control.way.${at + 1}`), on: short(day)},
      ...{done: at < done, current: at === done},
    })),
    notices: [
      amends && {tone: 'info', title: t('control.amends', {day: amends.signedOn}), text: amends.reason},
      review?.state === 'void' && {tone: 'attention', title: t('control.voided')},
      open &&
        merged &&
        isDisputedByAuditors(merged, review) && {
          tone: 'attention',
          title: t('control.disagrees'),
          text: t('control.disagreesHow'),
        },
      state === 'reviewed' && !isOver && {tone: 'info', title: t('control.problem.yearNotOver')},
      state === 'proposed' && {tone: 'info', title: t('control.withPen')},
      missing > 0 && {tone: 'attention', title: t('control.missing', {number: missing})},
    ],
    next: [
      state === 'collecting' && merge,
      state === 'merged' && write,
      state === 'merged' && sign,
      canEdit && state === 'reviewed' && isOver && link('propose', 'proposal'),
      canEdit && state === 'signed' && link('send', 'sending'),
    ],
    sections: [
      {
        ...agenciesSection(report, called, reader),
        ways: [
          canEdit && open && link('changeCall', 'call'),
          canEdit && hasReportNoRecordedWork(report, called) && link('withdraw', 'withdrawal'),
        ],
      },
      {
        id: 'merged',
        title: t('control.merged'),
        note: merged
          ? t('control.rowsMerged', {rows: merged.rows.length, left: merged.leftOut.length})
          : t(onPaper ? 'control.seeScan' : 'control.none.merged'),
        facts: merged ? toLabelledFacts({addressee, verdict, ...mapControlComponents((name) => report[name])}, t) : [],
        ways: [
          merged && merge,
          canEdit && open && isOver && link('reportFromPaper', 'from-paper'),
          canEdit && state === 'sent' && {...link('send', 'sending'), label: t('control.mendSending')},
          canEdit && (await isReportAmendable(deps.db, report)) && link('amend', 'revision'),
          canEdit && open && amends?.before !== undefined && link('dropAmendment', 'revision/removal'),
        ],
      },
      {
        ...reviewSection(review, isAuditor, reader),
        ...(onPaper && {note: t('control.seeScan')}),
        ways: state === 'reviewed' ? [write, sign && {...sign, label: t('control.redateReview')}] : [],
      },
      {id: 'question', title: t('control.form3.title'), note: t('control.form3.note')},
    ],
    prints: merged ? [...[1, 4, 5].map(print), review && (isAuditor || review.state !== 'draft') && print(6)] : [],
  }
}
