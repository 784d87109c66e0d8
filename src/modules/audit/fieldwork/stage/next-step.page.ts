// Chooses the main button on an engagement's page, which leads to the most useful next step for this user.

import {can} from '#core'
import type {Day} from '#thai'
import type {PageViewerContextWithActor} from '#web'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {awaitsAgencyResponse} from '../../follow-up/finding/follow-up/follow-up.ts'
import {isAuditRound} from '../agency/engagement-agency.ts'
import {type EngagementBlocker, engagementPath, isConsulting, nextEngagementState} from '../engagement/engagement.ts'
import {
  hasAuditMeetingOfKind,
  isFindingIncomplete,
  isFindingOpenOrDraft,
  isReportSent,
  listEngagementBlockers,
} from '../engagement/gates.ts'
import {type EngagementWithRelatedRecords, listEngagementApprovalRequests} from '../engagement/read-engagement.ts'
import type {EngagementState} from '../engagement/tables.ts'
import {countMissingAgencyResults} from '../paper/agency-results.ts'
import {listOpenProcedures} from '../programme/procedure.ts'
import {canWorkOnEngagement} from '../programme/programme-loaders.ts'
import {programmePreparerIds, programmeState} from '../programme/programme-review.ts'
import {awaitsReview, withPapersReviewed} from './paper-reviews.ts'

const reportBlocks = ['repliesMissing', 'objectivesUnconcluded', 'noConclusion', 'noReport']

/**
 * Some forms complete several steps of an engagement at once. This maps each such form to the unmet preconditions that
 * submitting it resolves. The engagement's page hides those, because their links would lead users to the single-step
 * forms instead.
 */
const blockersResolvedByStep: Record<string, string[]> = {
  preparation: ['noObjectives', 'noScope', 'noLead'],
  makeRoom: ['noObjectives', 'noScope', 'noLead'],
  procedure: ['noProcedures', 'programmeNotReviewed'],
  programmeReview: ['programmeNotReviewed'],
  results: ['proceduresOpen'],
  grid: ['proceduresOpen', 'resultsMissing', 'papersUnsigned'],
  paperReview: ['papersUnreviewed'],
  wrapUp: ['papersUnreviewed'],
  agencyLetter: ['lettersMissing', 'findingsOpen', 'notDistributed', ...reportBlocks],
  responseLetters: ['responsesMissing', ...reportBlocks],
  responseAndReport: reportBlocks,
  reporting: reportBlocks,
  decision: ['reportNotDecided'],
  closing: ['findingsOpen', 'notDistributed'],
}

/** Lists what would still block an engagement's next status after the user submits the form for `step`. */
export function listRemainingBlockers(
  step: string,
  file: EngagementWithRelatedRecords,
  today: Day,
): EngagementBlocker[] {
  const to = nextEngagementState(file.engagement)
  const settled = blockersResolvedByStep[step]?.map((key) => `engagement.block.${key}`) ?? []
  return to ? listEngagementBlockers(to, file, today).filter(({message}) => !settled.includes(message.key)) : []
}

/**
 * A suggested step, labelled by the messages `stage.next.<name>`. `path` is relative to the engagement's path, unless
 * it begins with a slash.
 */
type Step = {name: string; path: string}
type StepContext = PageViewerContextWithActor & {leads: boolean; isFree: boolean; makeRoom: string | null}

const stepIf = (condition: unknown, name: string, path: string): Step[] => (condition ? [{name, path}] : [])

function programmeSteps(file: EngagementWithRelatedRecords, {actor}: StepContext): Step[] {
  const state = programmeState(file)
  return [
    ...stepIf(state === 'empty', 'procedure', 'programme/procedures/new'),
    ...stepIf(
      state === 'submitted' && !programmePreparerIds(file).includes(actor.accountId ?? ''),
      'programmeReview',
      'programme',
    ),
    ...stepIf(state !== 'submitted' && state !== 'approved', 'programme', 'programme'),
  ]
}

function fieldworkSteps(file: EngagementWithRelatedRecords, context: StepContext): Step[] {
  const {papers, findings} = file
  const {actor, leads, today} = context
  const ofOthers = papers.filter(({state, preparerId}) => state === 'prepared' && preparerId !== actor.accountId)
  const toReview = ofOthers.filter(awaitsReview)
  const withNotes = ofOthers.find((paper) => !awaitsReview(paper))
  const draft = papers.find(({state, preparerId}) => state === 'draft' && preparerId === actor.accountId)
  const incomplete = findings.find(isFindingIncomplete)
  const canEnd = leads && listEngagementBlockers('draft-report', withPapersReviewed(file, toReview), today).length === 0
  const isRound = isAuditRound(file.agencies)
  const isGridOpen =
    isRound && (listOpenProcedures(file).length + countMissingAgencyResults(file) > 0 || Boolean(draft?.agencyResults))
  const review = stepIf(toReview.length, 'paperReview', 'paper-reviews')
  return [
    ...programmeSteps(file, context),
    ...stepIf(isGridOpen, 'grid', 'grid'),
    ...(canEnd ? [] : review),
    ...stepIf(withNotes, 'paperNotes', `papers/${withNotes?.id}`),
    ...stepIf(!isGridOpen && draft, 'paperDraft', `papers/${draft?.id}/edit`),
    ...stepIf(!isRound && listOpenProcedures(file).length, 'results', 'results'),
    ...stepIf(incomplete, 'findingDraft', `${findingPath(incomplete?.id ?? '')}/edit`),
    ...(canEnd ? [{name: 'wrapUp', path: 'wrap-up'}, ...review] : []),
    ...stepIf(isRound && !isGridOpen, 'grid', 'grid'),
    {name: 'finding', path: isRound ? 'findings/common' : 'findings/new'},
  ]
}

/** A finding that is still a draft after the first letter needs a further letter to its agency. */
const letterSteps = (findings: EngagementWithRelatedRecords['findings']): Step[] =>
  stepIf(
    findings.some(({state}) => state === 'draft'),
    'agencyLetter',
    'distribution#draft-report',
  )

function responseSteps({engagement, findings, agencies}: EngagementWithRelatedRecords, {today}: StepContext): Step[] {
  const issued = findings.filter(({state}) => state === 'issued')
  const waiting = issued.filter((it) => awaitsAgencyResponse(it, it.answerDueOn ?? engagement.responseDueOn, today))
  // The reporting form records one letter, so the other agencies' letters come first.
  const awaitsSeveral =
    isAuditRound(agencies) && waiting.length > 0 && new Set(issued.map(({agencyId}) => agencyId)).size > 1
  return [
    ...letterSteps(findings),
    ...stepIf(awaitsSeveral, 'responseLetters', '#agencies'),
    {name: waiting.length > 0 && !awaitsSeveral ? 'responseAndReport' : 'reporting', path: 'reporting'},
    ...stepIf(issued.length > 0 && !awaitsSeveral, 'responseLetter', 'response-letter'),
  ]
}

/** The programme can be written while the notice is being signed, and approved when the notice is recorded. */
function preparationSteps(file: EngagementWithRelatedRecords, context: StepContext): Step[] {
  const isPrepared = listEngagementBlockers('notified', file, context.today).length === 0
  return [
    ...stepIf(context.makeRoom, 'makeRoom', context.makeRoom ?? ''),
    ...stepIf(context.leads, 'preparation', 'preparation'),
    ...stepIf(context.leads && isPrepared, 'noticeDraft', `notice/print${isAuditRound(file.agencies) ? '?all' : ''}`),
    ...(isPrepared && !isConsulting(file.engagement) ? programmeSteps(file, context) : []),
  ]
}

const stepsByState: Partial<
  Record<EngagementState, (file: EngagementWithRelatedRecords, context: StepContext) => Step[]>
> = {
  planned: preparationSteps,
  notified: programmeSteps,
  'programme-approved': (file, context) => [
    ...programmeSteps(file, context),
    ...stepIf(context.leads && context.isFree && !hasAuditMeetingOfKind(file, 'opening'), 'opening', 'opening'),
  ],
  fieldwork: fieldworkSteps,
  response: responseSteps,
  'final-report': (file) =>
    listEngagementApprovalRequests(file).flatMap(({state, href}) => stepIf(state === 'open', 'decision', href)),
  'follow-up': (file) => [
    ...letterSteps(file.findings),
    ...stepIf(!isReportSent(file) || file.findings.some(isFindingOpenOrDraft), 'closing', 'closing'),
  ],
}

/**
 * Builds the user's suggested next step, or returns null if only the standard button for the next status applies.
 * `isFree` is true if the user could advance the engagement now. `makeRoom` is the path that reschedules other audits.
 */
export function suggestNextEngagementStep(
  file: EngagementWithRelatedRecords,
  {isFree, makeRoom}: Pick<StepContext, 'isFree' | 'makeRoom'>,
  reader: PageViewerContextWithActor,
) {
  const {engagement} = file
  const {ability, today, t} = reader
  if (!canWorkOnEngagement(file, reader) || (isConsulting(engagement) && engagement.state !== 'planned')) return null
  const context = {...reader, leads: can(ability, 'lead', 'Engagement', engagement), isFree, makeRoom}
  const [main, ...others] = stepsByState[engagement.state]?.(file, context) ?? []
  if (!main) return null
  const linkTo = ({name, path}: Step) => ({
    label: t(`stage.next.${name}.label`),
    href: path.startsWith('/') ? path : `${engagementPath(engagement.id)}${path.startsWith('#') ? '' : '/'}${path}`,
  })
  return {
    main: linkTo(main),
    title: t('engagement.gate.title', {step: linkTo(main).label}),
    text: t(`stage.next.${main.name}.text`),
    blocks: listRemainingBlockers(main.name, file, today).map(({message, href}) => ({
      text: t(message.key, message.values),
      href,
    })),
    links: others.map(linkTo),
  }
}
