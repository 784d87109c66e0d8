// The preconditions (gates) for each change of an engagement's status. They are pure functions, so the page, the action
// and the tests always agree.

import type {Message} from '#lib'
import type {Day} from '#thai'
import {awaitsAuditorReply} from '../../follow-up/finding/answer/answer.ts'
import {missingFindingParts} from '../../follow-up/finding/finding.ts'
import {awaitsAgencyResponse} from '../../follow-up/finding/follow-up/follow-up.ts'
import {reliesOnRetractedFinding} from '../matrix/matrix.ts'
import {countMissingAgencyResults} from '../paper/agency-results.ts'
import {listOpenProcedures} from '../programme/procedure.ts'
import {isMatrixApproved, isProgrammeApproved} from '../programme/programme.ts'
import {isReportedOnPaper} from './at-report.ts'
import {type EngagementBlocker, engagementPath, isConsulting} from './engagement.ts'
import {type EngagementWithRelatedRecords, listAuditorsNamedInNotice, listTeamOnDate} from './read-engagement.ts'
import type {EngagementState} from './tables.ts'

type Gate = (file: EngagementWithRelatedRecords, today: Day) => EngagementBlocker[]

/**
 * Lists the unmet conditions that keep an engagement from entering a status, each with a link to resolve it. Empty if
 * the step is allowed.
 */
export const listEngagementBlockers = (
  to: EngagementState,
  file: EngagementWithRelatedRecords,
  today: Day,
): EngagementBlocker[] => (gates[to] ?? (() => []))(file, today)

const gates: Partial<Record<EngagementState, Gate>> = {
  notified: (file, today) => [
    ...blockUnless(file.small.objective.length > 0, file, 'noObjectives', '#objectives'),
    ...blockUnless((file.engagement.scope ?? '') !== '', file, 'noScope', '#plan'),
    ...teamGate(file, today),
    ...blockUnless(
      !hasLead(listTeamOnDate(file.small, today)) || hasLead(listAuditorsNamedInNotice(file, today)),
      file,
      'leadLeaves',
      '/team',
    ),
  ],
  'programme-approved': (file, today) => [
    ...blockUnless(file.procedures.length > 0, file, 'noProcedures', '/programme'),
    ...blockUnless(isProgrammeApproved(file), file, 'programmeNotReviewed', '/programme'),
    ...teamGate(file, today),
  ],
  fieldwork: (file, today) =>
    isConsulting(file.engagement)
      ? [...blockUnless(file.engagement.askedBy !== null, file, 'noAgreement', '#advice'), ...teamGate(file, today)]
      : [
          // A work programme that was changed after its approval must be reviewed again before work continues.
          ...blockUnless(isProgrammeApproved(file), file, 'programmeNotReviewed', '/programme'),
          ...teamGate(file, today),
        ],
  'draft-report': (file) => {
    const notes = file.papers.reduce((sum, {openNotes}) => sum + openNotes, 0)
    return [
      ...blockUnless(isProgrammeApproved(file), file, 'programmeNotReviewed', '/programme'),
      ...blockIfAny(listOpenProcedures(file).length, file, 'proceduresOpen', '/programme'),
      ...blockIfAny(file.papers.filter(({state}) => state === 'draft').length, file, 'papersUnsigned', '/papers'),
      ...blockIfAny(file.papers.filter(({state}) => state === 'prepared').length, file, 'papersUnreviewed', '/papers'),
      ...blockIfAny(countMissingAgencyResults(file), file, 'resultsMissing', '/grid'),
      ...blockIfAny(notes, file, 'notesOpen', '/papers'),
      ...blockUnless(hasAuditMeetingOfKind(file, 'opening'), file, 'noOpeningMeeting', '/meetings'),
    ]
  },
  response: (file) => [
    // The matrix must be approved, because its control gaps appear in the draft and final reports.
    ...blockUnless(isMatrixApproved(file), file, 'matrixNotReviewed', '/programme'),
    ...blockIfAny(file.findings.filter(isFindingIncomplete).length, file, 'findingsIncomplete', '/findings'),
    ...blockUnless(hasAuditMeetingOfKind(file, 'closing'), file, 'noClosingMeeting', '/meetings'),
  ],
  'final-report': (file, today) => {
    if (isConsulting(file.engagement)) return blockUnless(file.engagement.answer !== null, file, 'noAnswer', '#advice')
    const due = file.engagement.responseDueOn
    // A missing response blocks the report only until its due date. After that, the report states that the agency did
    // not respond.
    const waits = (finding: Finding) => awaitsAgencyResponse(finding, finding.answerDueOn ?? due, today)
    const unreplied = file.findings.filter((finding) => awaitsAuditorReply(finding) && !waits(finding)).length
    // A working paper that was changed after its review must be reviewed again.
    const open = file.papers.filter(({state}) => state !== 'reviewed').length
    return [
      ...blockUnless(isMatrixApproved(file), file, 'matrixNotReviewed', '/programme'),
      ...file.matrix
        .filter((row) => reliesOnRetractedFinding(row, file.findings))
        .map(({id, number}) =>
          block({key: 'engagement.block.resultInDoubt', values: {number}}, file.engagement.id, `/matrix/rows/${id}`),
        ),
      ...blockIfAny(open, file, 'papersUnreviewed', '/papers'),
      ...blockIfAny(
        file.findings.filter(({state}) => state === 'draft').length,
        file,
        'lettersMissing',
        '/distribution',
      ),
      ...blockIfAny(file.findings.filter(waits).length, file, 'responsesMissing', '/findings'),
      ...blockIfAny(unreplied, file, 'repliesMissing', '/findings'),
      ...blockIfAny(file.findings.filter(({proposed}) => proposed).length, file, 'editionsWaiting', '/findings'),
      ...blockIfAny(
        file.small.objective.filter(({more}) => more === null).length,
        file,
        'objectivesUnconcluded',
        '#objectives',
      ),
      ...blockUnless(file.engagement.conclusion !== null, file, 'noConclusion', '#conclusion'),
      ...blockUnless(file.small.report.length > 0, file, 'noReport', '/report'),
    ]
  },
  'follow-up': (file) => blockUnless(file.engagement.reportDecidedOn !== null, file, 'reportNotDecided', '/report'),
  closed: (file) =>
    isConsulting(file.engagement)
      ? blockUnless(file.small.distribution.length > 0, file, 'notDistributed', '/distribution')
      : [
          ...blockIfAny(file.findings.filter(isFindingOpenOrDraft).length, file, 'findingsOpen', '/findings'),
          ...blockIfAny(
            file.findings.filter(({state, closureVerified}) => state === 'closed' && closureVerified === 0).length,
            file,
            'closuresUnverified',
            '/findings',
          ),
          ...blockUnless(isReportSent(file), file, 'notDistributed', '/distribution'),
        ],
}

export const hasAuditMeetingOfKind = ({small}: EngagementWithRelatedRecords, kind: 'opening' | 'closing'): boolean =>
  small.meeting.some(({more}) => more === kind)

export const isReportSent = ({engagement, small}: EngagementWithRelatedRecords): boolean =>
  isReportedOnPaper(engagement) || small.distribution.some(({whoName}) => whoName === 'report')

/**
 * Whether the user may upload a scan of the final report and skip the remaining workflow checks. The audit must be in
 * fieldwork and have a sign-off that was given on paper. Any findings entered in Mukda must have been withdrawn.
 */
export const canRecordScannedReport = ({engagement, signOffs, findings}: EngagementWithRelatedRecords): boolean =>
  engagement.state === 'fieldwork' &&
  signOffs.some(({way}) => way === 'paper') &&
  findings.every(({state}) => state === 'withdrawn')

type Finding = EngagementWithRelatedRecords['findings'][number]

export const isFindingOpenOrDraft = ({state}: Pick<Finding, 'state'>): boolean =>
  state === 'draft' || state === 'issued' || state === 'responded' || state === 'in-progress'

/** Whether a draft finding lacks a required part. */
export const isFindingIncomplete = (finding: Finding): boolean =>
  finding.state === 'draft' && missingFindingParts(finding).length > 0

const hasLead = (team: EngagementWithRelatedRecords['small']['member']) => team.some(({more}) => more === 'lead')

function teamGate(file: EngagementWithRelatedRecords, today: Day): EngagementBlocker[] {
  const team = listTeamOnDate(file.small, today)
  const barred = file.impairments.filter(({bars}) => bars).length
  return [...blockUnless(hasLead(team), file, 'noLead', '/team'), ...blockIfAny(barred, file, 'impaired', '/team')]
}

const blockUnless = (
  holds: boolean,
  {engagement}: EngagementWithRelatedRecords,
  key: string,
  place: string,
): EngagementBlocker[] => (holds ? [] : [block({key: `engagement.block.${key}`}, engagement.id, place)])

const blockIfAny = (
  count: number,
  {engagement}: EngagementWithRelatedRecords,
  key: string,
  place: string,
): EngagementBlocker[] =>
  count === 0 ? [] : [block({key: `engagement.block.${key}`, values: {count}}, engagement.id, place)]

const block = (message: Message, id: string, place: string): EngagementBlocker => ({
  message,
  href: `${engagementPath(id)}${place}`,
})
