// Chooses the main button on an engagement's page, which leads to the most useful next step for this user.
import {can} from '#core'
import type {Day} from '#thai'
import type {PersonalReader} from '#web'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {awaitsAnswer} from '../../follow-up/finding/follow-up/follow-up.ts'
import {type Block, engagementPath, isConsulting, nextState} from '../engagement/engagement.ts'
import {blocksBefore, hasMeeting, isIncomplete, isOpen, isReportSent} from '../engagement/gates.ts'
import {approvalRequestsIn, type EngagementFile} from '../engagement/read-engagement.ts'
import type {EngagementState} from '../engagement/tables.ts'
import {mayWork} from '../programme/programme-reading.ts'
import {preparersOf, programmeState} from '../programme/programme-review.ts'

const reportBlocks = ['repliesMissing', 'objectivesUnconcluded', 'noConclusion', 'noReport']

/**
 * For each step, the unmet preconditions that the step's own form resolves. They are not listed, because their links
 * would lead users to the separate forms instead.
 */
const settledBy: Record<string, string[]> = {
  preparation: ['noObjectives', 'noScope', 'noLead'],
  procedure: ['noProcedures', 'programmeNotReviewed'],
  programmeReview: ['programmeNotReviewed'],
  responseLetter: reportBlocks,
  reporting: reportBlocks,
  decision: ['reportNotDecided'],
  closing: ['findingsOpen', 'notDistributed'],
}

/** Lists the unmet preconditions of the engagement's next status that the form of `step` does not resolve. */
export function blocksBeside(step: string, file: EngagementFile, today: Day): Block[] {
  const to = nextState(file.engagement)
  const settled = settledBy[step]?.map((key) => `engagement.block.${key}`) ?? []
  return to ? blocksBefore(to, file, today).filter(({message}) => !settled.includes(message.key)) : []
}

/**
 * A suggested step, labelled by the messages `stage.next.<name>`. `path` is relative to the engagement's path, unless
 * it begins with a slash.
 */
type Step = {name: string; path: string}
type Standing = PersonalReader & {leads: boolean; isFree: boolean}

const when = (condition: unknown, name: string, path: string): Step[] => (condition ? [{name, path}] : [])

function programmeSteps(file: EngagementFile, {actor}: Standing): Step[] {
  const state = programmeState(file)
  return [
    ...when(state === 'empty', 'procedure', 'programme/procedures/new'),
    ...when(
      state === 'submitted' && !preparersOf(file).includes(actor.accountId ?? ''),
      'programmeReview',
      'programme',
    ),
    ...when(state !== 'submitted' && state !== 'approved', 'programme', 'programme'),
  ]
}

function fieldworkSteps(file: EngagementFile, standing: Standing): Step[] {
  const {papers, procedures, findings} = file
  const {actor, leads, isFree} = standing
  const toReview = papers.find(({state, preparerId}) => state === 'prepared' && preparerId !== actor.accountId)
  const draft = papers.find(({state, preparerId}) => state === 'draft' && preparerId === actor.accountId)
  const undone = procedures.filter(
    (it) => it.notDoneReason === null && !papers.some((each) => each.procedureId === it.id),
  )
  const procedure = undone.find(({officialId}) => officialId === actor.officialId) ?? undone[0]
  const incomplete = findings.find(isIncomplete)
  return [
    ...programmeSteps(file, standing),
    ...when(toReview, 'paperReview', `papers/${toReview?.id}`),
    ...when(draft, 'paperDraft', `papers/${draft?.id}/edit`),
    ...when(procedure, 'paper', `papers/new?procedure=${procedure?.id}`),
    ...when(incomplete, 'findingDraft', `${findingPath(incomplete?.id ?? '')}/edit`),
    ...when(leads && isFree, 'wrapUp', 'wrap-up'),
    {name: 'finding', path: 'findings/new'},
  ]
}

function responseSteps({engagement, findings}: EngagementFile, {today}: Standing): Step[] {
  const unanswered = findings.filter(({state, agencyId}) => state === 'issued' && agencyId === engagement.agencyId)
  const steps = [
    {name: 'reporting', path: 'reporting'},
    ...when(unanswered.length, 'responseLetter', 'response-letter'),
  ]
  const waits = unanswered.some((it) => awaitsAnswer(it, it.answerDueOn ?? engagement.responseDueOn, today))
  return waits ? steps.reverse() : steps
}

const stepsIn: Partial<Record<EngagementState, (file: EngagementFile, standing: Standing) => Step[]>> = {
  planned: (_, {leads}) => when(leads, 'preparation', 'preparation'),
  notified: programmeSteps,
  'programme-approved': (file, standing) => [
    ...programmeSteps(file, standing),
    ...when(standing.leads && standing.isFree && !hasMeeting(file, 'opening'), 'opening', 'opening'),
  ],
  fieldwork: fieldworkSteps,
  response: responseSteps,
  'final-report': (file) =>
    approvalRequestsIn(file).flatMap(({state, href}) => when(state === 'open', 'decision', href)),
  'follow-up': (file) => when(!isReportSent(file) || file.findings.some(isOpen), 'closing', 'closing'),
}

/**
 * Builds the user's suggested next step, or returns null if only the standard button for the next status applies.
 * `isFree` is true if the user could advance the engagement now.
 */
export function nextStep(file: EngagementFile, isFree: boolean, reader: PersonalReader) {
  const {engagement} = file
  const {ability, today, t} = reader
  if (!mayWork(file, reader) || (isConsulting(engagement) && engagement.state !== 'planned')) return null
  const standing = {...reader, leads: can(ability, 'lead', 'Engagement', engagement), isFree}
  const [main, ...others] = stepsIn[engagement.state]?.(file, standing) ?? []
  if (!main) return null
  const linkTo = ({name, path}: Step) => ({
    label: t(`stage.next.${name}.label`),
    href: path.startsWith('/') ? path : `${engagementPath(engagement.id)}/${path}`,
  })
  return {
    main: linkTo(main),
    title: t('engagement.gate.title', {step: linkTo(main).label}),
    text: t(`stage.next.${main.name}.text`),
    blocks: blocksBeside(main.name, file, today).map(({message, href}) => ({
      text: t(message.key, message.values),
      href,
    })),
    links: others.map(linkTo),
  }
}
