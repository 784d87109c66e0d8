import {defineInvariant, type Violation} from '#core'
import type {Day} from '#thai'
import {checkAfterRelease, checkNotInFuture} from '../appraisal/appraisal.invariants.ts'
import {loadRoundDates} from '../appraisal/dates.store.ts'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {formatWeight, hundredPercentWeight} from '../decimal.ts'
import {roundSubject} from './round.ts'

const deadlines = ['agreedBy', 'scoredBy', 'reviewedBy', 'acknowledgedBy'] as const

type Column = (typeof deadlines)[number] | `${'results' | 'behaviour'}Weight` | `${'starts' | 'ends'}On`
type StepDate = `${'approved' | 'announced' | 'screened' | 'told' | 'firstResult' | 'published'}On`

/** A form leaves out the values that it could not read. */
type RoundState = {[Name in Column]?: AppraisalRoundTable[Name] | undefined} & {[Name in StepDate]?: Day | null}

function checkWeights({resultsWeight, behaviourWeight}: RoundState): Violation[] {
  if (resultsWeight === undefined || behaviourWeight === undefined) return []
  const sum = resultsWeight + behaviourWeight
  const message = {key: 'appraisal.problem.weights', values: {sum: formatWeight(sum)}}
  return sum === hundredPercentWeight ? [] : [{field: 'behaviourWeight', key: String(sum), message}]
}

function checkDeadlines(round: RoundState): Violation[] {
  const earliest = [round.startsOn, round.endsOn, round.scoredBy, round.reviewedBy]
  return deadlines.flatMap((field, at) => {
    const day = round[field]
    const before = earliest[at]
    return day && before && day < before
      ? {field, message: {key: 'appraisalRound.problem.order', values: {day: before}}}
      : []
  })
}

/** The date can come from the round's own form, from a committee's opinion or from a salary round. */
function checkScreening({screenedOn = null, endsOn}: RoundState, today: Day): Violation[] {
  const field = ['screenedOn', 'meetingId']
  const day = endsOn && `${endsOn.slice(0, 8)}01`
  return screenedOn && day && screenedOn < day
    ? [{field, key: screenedOn, message: {key: 'salaryRound.problem.tooEarly', values: {day}}}]
    : checkNotInFuture(today, screenedOn, field)
}

function checkSteps(round: RoundState, today: Day): Violation[] {
  const {approvedOn, announcedOn = null, toldOn = null, firstResultOn = null, publishedOn = null} = round
  return [
    ...checkNotInFuture(today, announcedOn, 'announcedOn'),
    ...checkNotInFuture(today, toldOn, 'toldOn'),
    ...checkNotInFuture(today, publishedOn, 'publishedOn'),
    ...(approvedOn && announcedOn && announcedOn < approvedOn
      ? [{field: 'announcedOn', message: {key: 'appraisalRound.problem.beforeApproval', values: {day: approvedOn}}}]
      : []),
    ...checkAfterRelease(toldOn, firstResultOn, ['toldOn']),
    // The date of a signed score sheet is not refused, because a corrected sheet can follow the publication.
    ...checkAfterRelease(toldOn, publishedOn, ['publishedOn', 'toldOn']),
  ]
}

/**
 * A round's weights add up to 100, its deadlines and its steps are in the order of their dates, and it is not screened
 * before its last month.
 */
export const roundConsistency = defineInvariant({
  name: 'performance.appraisal-round',
  record: roundSubject,
  table: 'appraisalRound',
  correctedBy: 'edit',
  load: loadRoundDates,
  check: (round: RoundState, today) => [
    ...checkWeights(round),
    ...checkDeadlines(round),
    ...checkScreening(round, today),
    ...checkSteps(round, today),
  ],
})
