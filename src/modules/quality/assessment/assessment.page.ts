import {type Action, can} from '#core'
import type {ApprovalRequestSummary} from '#modules/audit'
import {decisionStateBadge} from '#services/approvals'
import {approvedEditionPath} from '#services/documents'
import type {FileView} from '#services/files'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {formatDay} from '#thai'
import {callout, confirmButton, fact, type PageViewerContext, type Panel, pageHead} from '#web'
import {splitTrimmedLines} from '../assessor/assessor.ts'
import {buildPreparationStepRows} from '../cycle/cycle.page.ts'
import {findPreparationStepLink} from '../cycle/step-work.ts'
import type {CycleStepTable} from '../cycle/tables.ts'
import {isImprovementActive, isImprovementPlanned} from '../improvement/improvement.ts'
import {improvementRows} from '../improvement/improvement-rows.page.ts'
import type {ImprovementActionTable, ImprovementFollowUpTable} from '../improvement/tables.ts'
import {assessorNotesPath} from '../note/assessor-note.ts'
import {samplePath} from '../sample/engagement-sample.ts'
import type {StandardsEdition} from '../standard/standard.ts'
import {
  assessmentPath,
  assessmentsPath,
  canAmendAssessment,
  canHavePendingPreparationSteps,
  canRecordAssessorReport,
  canReopenAssessment,
  hasUnitHadChanceToRespond,
  isAssessmentCompleted,
  isAssessmentReportUnsubmitted,
  isAwaitingAssessorAction,
  isBeingAmended,
  isFromExternalAssessorReport,
  isOpenForScoring,
  isSelfAssessment,
  mayWithdrawReport,
  receivedReportPath,
} from './assessment.ts'
import {assessmentBadge, assessmentListCrumbs, assessmentName} from './assessment-text.page.ts'
import {buildDraftResultsCallout, buildPracticeGroups, incompletePracticesCallout} from './practice-rows.page.ts'
import {calculateAssessmentResult, findScoreFieldRequiredForDraft} from './practice-score.ts'
import type {PreviousLetter} from './previous-letter.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'
import {getManuallyEnteredVerdict} from './verdict.ts'

/**
 * Builds the getting-started links for an external assessor. The audit unit's staff see the preparation steps instead.
 */
function buildAssessorGuide(
  {row, steps}: {row: QualityAssessmentTable; steps: readonly unknown[] | null},
  {t}: PageViewerContext,
) {
  if (steps !== null || isSelfAssessment(row) || !isAwaitingAssessorAction(row.state)) return []
  const link = (key: string, href: string) => ({
    label: t(`assessment.guide.${key}`),
    note: t(`assessment.guide.${key}Note`),
    href,
    tone: 'info',
  })
  return [
    link('sample', samplePath(row.id)),
    link('notes', assessorNotesPath(row.id)),
    link('plans', '/audit/plans'),
    link('reports', '/audit/annual-reports'),
    link('self', assessmentsPath),
  ]
}

export type AssessmentPageData = {
  row: QualityAssessmentTable
  by: StandardsEdition
  scores: readonly PracticeScoreTable[]
  /** Whether the office has checked the scale's result levels against the assessors' official form. */
  isScaleChecked: boolean
  /**
   * The steps by which the audit unit prepares for the assessment. Null if the user may see the assessment but not its
   * preparation.
   */
  steps: readonly CycleStepTable[] | null
  /**
   * All assessments of the audit unit, because a preparation step may link to a different assessment. Empty if the page
   * shows no preparation steps.
   */
  ofUnit: readonly QualityAssessmentTable[]
  actions: readonly ImprovementActionTable[] | null
  /**
   * The progress updates on the improvement actions, to show on the assessment's page. Null if the user can read them
   * on each action's own page instead.
   */
  followUps: readonly ImprovementFollowUpTable[] | null
  /** The edition of the standards that applies to the unit today. */
  inUse: StandardsEdition
  previousLetter: PreviousLetter | null
  files: FileView[]
  /** Improvements that earlier plans left open. */
  earlier: readonly ImprovementActionTable[]
  papers: ApprovalRequestSummary[]
  panels: Panel[]
  history: RecordTimeline
}

/** Builds the page `/audit/quality/assessments/:id`. */
export function assessmentPage(read: AssessmentPageData, reader: PageViewerContext) {
  const {row, by, scores, steps, ofUnit, actions, earlier, papers, panels, history} = read
  const {ability, lang, t} = reader
  const path = assessmentPath(row.id)
  const may = (action: Action<'QualityAssessment'>) => can(ability, action, 'QualityAssessment', row)
  const name = assessmentName(row, lang, t)
  const lead = t(`assessment.lead.${chooseLeadKey(read, reader)}`)
  return {
    ...pageHead(name, ...assessmentListCrumbs(t)),
    badge: assessmentBadge(row, t),
    lead: isBeingAmended(row) ? `${t('assessment.lead.amendment')} ${lead}` : lead,
    guide: buildAssessorGuide(read, reader),
    ...buildPageActions(read, reader),
    replaced: buildNewEditionNotice(read, reader),
    files: read.files,
    lacks:
      may('score') && (!isAssessmentCompleted(row) || isBeingAmended(row)) ? incompletePracticesCallout(read, t) : null,
    remarks: buildDraftResultsCallout(read, may('answer'), t),
    result: buildResultSummary(read, reader),
    facts: buildFactList(read, reader),
    groups: buildPracticeGroups({row, by, scores}, {lang, t}),
    steps:
      steps &&
      buildPreparationStepRows(
        steps.filter(({doneOn}) => doneOn !== null || canHavePendingPreparationSteps(row)),
        ofUnit,
        may('prepare') ? (step) => findPreparationStepLink(step, {kind: row.kind, rows: ofUnit}, lang, t) : null,
        reader,
      ),
    addStep: steps && may('prepare') && !isAssessmentCompleted(row) ? `${path}/steps/new` : null,
    actions: actions && improvementRows(actions, reader, read.followUps),
    earlier: improvementRows(earlier, reader),
    papers: papers.map((approvalRequest) => ({
      ...approvalRequest,
      badge: decisionStateBadge(approvalRequest.state, t),
    })),
    panels,
    ...toHistoryViewModel(history),
  }
}

/**
 * Chooses the message key of the page's introduction: the user's next step if there is one, otherwise the assessment's
 * status.
 */
function chooseLeadKey(read: AssessmentPageData, {ability, t}: PageViewerContext) {
  const {row, steps, actions} = read
  const may = (action: Action<'QualityAssessment'>) => can(ability, action, 'QualityAssessment', row)
  if (row.state === 'preparing') return steps === null ? 'invited' : row.state
  if (row.state === 'reported') {
    const planned = (actions ?? []).every((each) => !isImprovementActive(each) || isImprovementPlanned(each))
    return planned || !actions?.some((each) => can(ability, 'plan', 'ImprovementAction', each)) ? row.state : 'toPlan'
  }
  if (!isOpenForScoring(row)) return row.state
  if (!may('score')) return row.state === 'scoring' && !isSelfAssessment(row) ? 'watched' : row.state
  if (incompletePracticesCallout(read, t)) return row.state
  if (!may('conclude')) return 'scored'
  return hasUnitHadChanceToRespond(row) ? 'toConclude' : 'toHear'
}

/**
 * Builds a link or button for each of the page's actions, the main action first. An action that the user may not take
 * is null.
 */
function buildPageActions(read: AssessmentPageData, {ability, t}: PageViewerContext) {
  const {row, scores} = read
  const pagePath = assessmentPath(row.id)
  const may = (action: Action<'QualityAssessment'>) => can(ability, action, 'QualityAssessment', row)
  const open = isOpenForScoring(row)
  const {version} = row
  const scored = !scores.some((each) => findScoreFieldRequiredForDraft(each, read.by.scale))
  const complete = incompletePracticesCallout(read, t) === null
  const isSendable = row.state === 'reported' && !isSelfAssessment(row)
  const item = (key: string, icon: string, path: string) => ({label: t(key), icon, href: `${pagePath}/${path}`})
  const confirm = (verb: string, path: string, danger?: true) =>
    confirmButton(
      {
        action: `${pagePath}/${path}`,
        label: t(`assessment.deed.${verb}`),
        what: t(`assessment.deed.${verb}What`),
        version,
        ...(danger ? {danger} : {}),
      },
      t,
    )
  return {
    start: row.state === 'preparing' && may('edit') ? confirm('start', 'start') : null,
    score: open && may('score') ? `${pagePath}/scores` : null,
    complete,
    record:
      canRecordAssessorReport(row) && !isAssessmentCompleted(row) && may('edit') ? receivedReportPath(row.id) : null,
    conclude: open && hasUnitHadChanceToRespond(row) && may('conclude') ? `${pagePath}/conclusion` : null,
    sendDraft:
      row.state === 'scoring' && !isSelfAssessment(row) && row.onPaper === 0 && scored && may('conclude')
        ? confirm('sendDraft', 'draft')
        : null,
    returnAnswers: row.state === 'answering' && may('answer') ? confirm('returnAnswers', 'answers') : null,
    propose: row.state === 'concluded' && may('propose') ? `${pagePath}/proposal` : null,
    reopen: canReopenAssessment(row) && may('conclude') ? confirm('reopen', 'reopening') : null,
    print: isAssessmentCompleted(row) ? `${pagePath}/print` : null,
    approvedPrint: isBeingAmended(row) ? approvedEditionPath(`${pagePath}/print`) : null,
    menu: [
      ...(may('edit') ? recordingLinks(row).map(([key, path]) => item(key, 'pencil', path)) : []),
      ...(isSendable ? [item('assessment.report.letter', 'mail', 'letter')] : []),
      ...(isSendable && may('edit') ? [item('assessment.sendingForm.title', 'pencil', 'sending')] : []),
      ...(canAmendAssessment(row) && may('propose') ? [item('assessment.amend.title', 'pencil', 'revision')] : []),
      ...(isAssessmentCompleted(row) && may('edit') ? [item('assessment.dates.title', 'pencil', 'dates')] : []),
      ...(isBeingAmended(row) && isAssessmentReportUnsubmitted(row) && may('propose')
        ? [item('assessment.dropAmendment.title', 'history', 'revision/removal')]
        : []),
      ...(isAssessmentReportUnsubmitted(row) && !isAssessmentCompleted(row) && may('edit')
        ? [item('assessment.giveUp.title', 'trash', 'removal')]
        : []),
    ],
  }
}

/** Lists the label and path of each form that records or corrects what happened outside Mukda. */
function recordingLinks(row: QualityAssessmentTable) {
  const links = [
    ['assessment.startForm.title', 'start', row.state === 'preparing'],
    [
      'assessment.receivedReport.correct',
      'received-report',
      isFromExternalAssessorReport(row) && canRecordAssessorReport(row),
    ],
    ['assessment.withdrawReport.title', 'received-report/withdrawal', mayWithdrawReport(row)],
  ] as const
  return links.filter(([, , isOffered]) => isOffered)
}

/**
 * Builds the notice that a newer edition of the standards has come into force, with a button to adopt it. Adopting the
 * edition is optional.
 */
function buildNewEditionNotice({row, by, inUse: next}: AssessmentPageData, {ability, lang, t}: PageViewerContext) {
  if (!isOpenForScoring(row) || isAssessmentCompleted(row) || next.edition === row.edition) return null
  const names = {old: by.name[lang], now: next.name[lang]}
  return {
    callout: callout('attention', t('assessment.replaced.title', names), t('assessment.replaced.text', names)),
    adopt: can(ability, 'edit', 'QualityAssessment', row)
      ? confirmButton(
          {
            action: `${assessmentPath(row.id)}/edition`,
            label: t('assessment.replaced.adopt'),
            what: t('assessment.replaced.what', names),
            version: row.version,
          },
          t,
        )
      : null,
  }
}

/**
 * Builds the summary of a quality assessment's result. It shows the overall verdict that a person entered, and the
 * percentage calculated from the scores.
 */
function buildResultSummary({row, by, scores, isScaleChecked}: AssessmentPageData, {t}: PageViewerContext) {
  const result = calculateAssessmentResult(scores, by.scale)
  const band = getManuallyEnteredVerdict(row, scores)
  if (!result && band)
    return {
      band,
      text: isFromExternalAssessorReport(row) ? band : t('assessment.overall.result', {band}),
      percent: null,
      certainty: null,
      summary: row.summary,
    }
  if (!result) return null
  const scored = scores.filter(({score}) => score !== null).length
  const values = {percent: result.percent.toFixed(1), scored, of: scores.length}
  return {
    band,
    text: [band, t(isAssessmentCompleted(row) ? 'assessment.result' : 'assessment.soFar', values)]
      .filter(Boolean)
      .join(' · '),
    percent: result.percent,
    certainty: by.scale.certainty === 'confirmed' || isScaleChecked ? null : t('assessment.scaleNote'),
    summary: row.summary,
  }
}

function buildFactList({row, by, scores, previousLetter: previous}: AssessmentPageData, {lang, t}: PageViewerContext) {
  const day = (value: string | null) => (value === null ? null : formatDay(value, lang, 'long'))
  return [
    fact(t('assessment.fact.edition'), by.name[lang]),
    ...splitTrimmedLines(row.assessorNames).map((name) => fact(t('assessment.field.assessorNames'), name)),
    ...(row.statedScore ? [fact(t('assessment.field.statedScore'), row.statedScore)] : []),
    ...(row.verdictReason && isAssessmentCompleted(row)
      ? [fact(t('assessment.field.verdictReason'), row.verdictReason)]
      : []),
    ...(row.verdictByName && isAssessmentCompleted(row)
      ? [fact(t('assessment.field.verdictByName'), row.verdictByName)]
      : []),
    ...(row.form ? [fact(t('assessment.fact.form'), t(`assessment.form.${row.form}`))] : []),
    ...(row.dueOn ? [fact(t('assessment.fact.dueOn'), day(row.dueOn))] : []),
    ...(row.state === 'preparing' || isFromExternalAssessorReport(row)
      ? []
      : [fact(t('assessment.fact.startsOn'), day(row.startsOn))]),
    fact(t('assessment.fact.completedOn'), day(row.completedOn)),
    ...(scores.length > 0
      ? [
          fact(
            t('assessment.fact.scored'),
            t('annualReport.of', {count: scores.filter(({score}) => score !== null).length, of: scores.length}),
          ),
        ]
      : []),
    ...(row.onPaper || isFromExternalAssessorReport(row)
      ? [fact(t('assessment.fact.onPaper'), t('assessment.onPaper'))]
      : []),
    ...(isAssessmentCompleted(row)
      ? [
          fact(t('assessment.fact.improvementPlanOn'), day(row.improvementPlanOn)),
          fact(t('assessment.fact.reportedOn'), day(row.reportedOn)),
        ]
      : []),
    ...(previous
      ? [fact(t('assessment.report.previousLetter'), day(previous.day), {note: previous.number, href: previous.href})]
      : []),
    ...(row.sentOn ? [fact(t('assessment.fact.sentOn'), day(row.sentOn), {note: row.sentLetter})] : []),
  ]
}
