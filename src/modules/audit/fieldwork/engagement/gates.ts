// The preconditions (gates) for each change of an engagement's status. They are pure functions, so the page, the action
// and the tests always agree.
import type {Message} from '#lib'
import type {Day} from '#thai'
import {awaitsReply} from '../../follow-up/finding/answer/answer.ts'
import {missingParts} from '../../follow-up/finding/finding.ts'
import {awaitsAnswer} from '../../follow-up/finding/follow-up/follow-up.ts'
import {isInDoubt} from '../matrix/matrix.ts'
import {isMatrixApproved, isProgrammeApproved} from '../programme/programme.ts'
import {isReportedOnPaper} from './at-report.ts'
import {type Block, engagementPath, isConsulting} from './engagement.ts'
import {type EngagementFile, teamOf, visitingTeam} from './read-engagement.ts'
import type {EngagementState} from './tables.ts'

type Gate = (file: EngagementFile, today: Day) => Block[]

/**
 * Lists the unmet conditions that keep an engagement from entering a status, each with a link to resolve it. Empty if
 * the step is allowed.
 */
export const blocksBefore = (to: EngagementState, file: EngagementFile, today: Day): Block[] =>
  (gates[to] ?? (() => []))(file, today)

const gates: Partial<Record<EngagementState, Gate>> = {
  notified: (file, today) => [
    ...unless(file.small.objective.length > 0, file, 'noObjectives', '#objectives'),
    ...unless((file.engagement.scope ?? '') !== '', file, 'noScope', '#plan'),
    ...teamGate(file, today),
    ...unless(!isLed(teamOf(file.small, today)) || isLed(visitingTeam(file, today)), file, 'leadLeaves', '/team'),
  ],
  'programme-approved': (file, today) => {
    const without = file.procedures.filter(({officialId}) => officialId === null).length
    return [
      ...unless(file.procedures.length > 0, file, 'noProcedures', '/programme'),
      ...counted(without, file, 'proceduresWithoutAuditor', '/programme'),
      ...unless(isProgrammeApproved(file), file, 'programmeNotReviewed', '/programme'),
      ...teamGate(file, today),
    ]
  },
  fieldwork: (file, today) =>
    isConsulting(file.engagement)
      ? [...unless(file.engagement.askedBy !== null, file, 'noAgreement', '#advice'), ...teamGate(file, today)]
      : [
          // A work programme that was changed after its approval must be reviewed again before work continues.
          ...unless(isProgrammeApproved(file), file, 'programmeNotReviewed', '/programme'),
          ...teamGate(file, today),
        ],
  'draft-report': (file) => {
    const done = new Set(file.papers.map(({procedureId}) => procedureId))
    const open = file.procedures.filter(({id, notDoneReason}) => !done.has(id) && notDoneReason === null).length
    const notes = file.papers.reduce((sum, {openNotes}) => sum + openNotes, 0)
    return [
      ...unless(isProgrammeApproved(file), file, 'programmeNotReviewed', '/programme'),
      ...counted(open, file, 'proceduresOpen', '/programme'),
      ...counted(file.papers.filter(({state}) => state === 'draft').length, file, 'papersUnsigned', '/papers'),
      ...counted(file.papers.filter(({state}) => state === 'prepared').length, file, 'papersUnreviewed', '/papers'),
      ...counted(notes, file, 'notesOpen', '/papers'),
      ...unless(hasMeeting(file, 'opening'), file, 'noOpeningMeeting', '/meetings'),
    ]
  },
  response: (file) => [
    // The matrix must be approved, because its control gaps appear in the draft and final reports.
    ...unless(isMatrixApproved(file), file, 'matrixNotReviewed', '/programme'),
    ...counted(file.findings.filter(isIncomplete).length, file, 'findingsIncomplete', '/findings'),
    ...unless(hasMeeting(file, 'closing'), file, 'noClosingMeeting', '/meetings'),
  ],
  'final-report': (file, today) => {
    if (isConsulting(file.engagement)) return unless(file.engagement.answer !== null, file, 'noAnswer', '#advice')
    const due = file.engagement.responseDueOn
    // A missing response blocks the report only until its due date. After that, the report states that the agency did
    // not respond.
    const waits = (finding: Finding) => awaitsAnswer(finding, finding.answerDueOn ?? due, today)
    const unreplied = file.findings.filter((finding) => awaitsReply(finding) && !waits(finding)).length
    // A working paper that was changed after its review must be reviewed again.
    const open = file.papers.filter(({state}) => state !== 'reviewed').length
    return [
      ...unless(isMatrixApproved(file), file, 'matrixNotReviewed', '/programme'),
      ...file.matrix
        .filter((row) => isInDoubt(row, file.findings))
        .map(({id, number}) =>
          block({key: 'engagement.block.resultInDoubt', values: {number}}, file.engagement.id, `/matrix/rows/${id}`),
        ),
      ...counted(open, file, 'papersUnreviewed', '/papers'),
      ...counted(file.findings.filter(waits).length, file, 'responsesMissing', '/findings'),
      ...counted(unreplied, file, 'repliesMissing', '/findings'),
      ...counted(file.findings.filter(({proposed}) => proposed).length, file, 'editionsWaiting', '/findings'),
      ...counted(
        file.small.objective.filter(({more}) => more === null).length,
        file,
        'objectivesUnconcluded',
        '#objectives',
      ),
      ...unless(file.engagement.conclusion !== null, file, 'noConclusion', '#conclusion'),
      ...unless(file.small.report.length > 0, file, 'noReport', '/report'),
    ]
  },
  'follow-up': (file) => unless(file.engagement.reportDecidedOn !== null, file, 'reportNotDecided', '/report'),
  closed: (file) =>
    isConsulting(file.engagement)
      ? unless(file.small.distribution.length > 0, file, 'notDistributed', '/distribution')
      : [
          ...counted(file.findings.filter(isOpen).length, file, 'findingsOpen', '/findings'),
          ...counted(
            file.findings.filter(({state, closureVerified}) => state === 'closed' && closureVerified === 0).length,
            file,
            'closuresUnverified',
            '/findings',
          ),
          ...unless(isReportSent(file), file, 'notDistributed', '/distribution'),
        ],
}

export const hasMeeting = ({small}: EngagementFile, kind: 'opening' | 'closing'): boolean =>
  small.meeting.some(({more}) => more === kind)

export const isReportSent = ({engagement, small}: EngagementFile): boolean =>
  isReportedOnPaper(engagement) || small.distribution.some(({whoName}) => whoName === 'report')

/**
 * Whether a scanned report may be recorded, skipping the remaining preconditions. Allowed only for an audit that was
 * recorded from paper and has no findings in Mukda.
 */
export const mayReportFromPaper = ({engagement, signOffs, findings}: EngagementFile): boolean =>
  engagement.state === 'fieldwork' &&
  signOffs.some(({way}) => way === 'paper') &&
  findings.every(({state}) => state === 'withdrawn')

type Finding = EngagementFile['findings'][number]

export const isOpen = ({state}: Pick<Finding, 'state'>): boolean =>
  state === 'draft' || state === 'issued' || state === 'responded' || state === 'in-progress'

/** Whether a draft finding lacks a required part. */
export const isIncomplete = (finding: Finding): boolean => finding.state === 'draft' && missingParts(finding).length > 0

const isLed = (team: EngagementFile['small']['member']) => team.some(({more}) => more === 'lead')

function teamGate(file: EngagementFile, today: Day): Block[] {
  const team = teamOf(file.small, today)
  const barred = file.impairments.filter(({bars}) => bars).length
  return [...unless(isLed(team), file, 'noLead', '/team'), ...counted(barred, file, 'impaired', '/team')]
}

const unless = (holds: boolean, {engagement}: EngagementFile, key: string, place: string): Block[] =>
  holds ? [] : [block({key: `engagement.block.${key}`}, engagement.id, place)]

const counted = (count: number, {engagement}: EngagementFile, key: string, place: string): Block[] =>
  count === 0 ? [] : [block({key: `engagement.block.${key}`, values: {count}}, engagement.id, place)]

const block = (message: Message, id: string, place: string): Block => ({
  message,
  href: `${engagementPath(id)}${place}`,
})
