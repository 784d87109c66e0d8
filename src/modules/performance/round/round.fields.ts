// The form fields for setting and announcing the rules of an appraisal round.
import type {Problem} from '#lib'
import {field, type Versioned} from '#web'
import {problemAt, words} from '#web/fields'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {formatWeight, weightPlaces, wholeWeight} from '../decimal.ts'
import {decimal} from '../decimal-field.ts'
import {rowKeys} from '../forms.ts'
import {positionTypes} from './competencies.ts'
import {bandsOf, competenciesIn, schemeOf} from './round.ts'
import type {Band, Scheme} from './scheme.ts'

const percent = decimal({places: weightPlaces, min: 0, max: wholeWeight})

/** The lower limit of each band, the highest first. The lowest band begins at 0 and has none. */
export const bandRows = (bands: readonly Band[]) =>
  field.rows({
    keys: rowKeys(bands.length).slice(0, -1),
    nameOf: (_, key) => `band${key}`,
    fieldsOf: (key) => ({
      from: field.custom(
        {kind: 'number', label: 'appraisalRound.field.band', values: {grade: bands[Number(key)]?.grade ?? ''}},
        percent,
      ),
    }),
  })

export const announcementFields = {
  method: field.textarea(8000, {rows: 5}),
  resultsWeight: field.custom({kind: 'number'}, percent),
  behaviourWeight: field.custom({kind: 'number'}, percent),
  bands: bandRows([]),
  lateLimit: field.integer(0, 366, {optional: true, help: 'appraisalRound.field.lateLimitHelp'}),
  agreedBy: field.date(),
  scoredBy: field.plannedDay(),
  reviewedBy: field.plannedDay(),
  acknowledgedBy: field.date(),
  forAll: field.custom({kind: 'textarea', rows: 6, help: 'appraisalRound.field.forAllHelp'}, words(200)),
  byType: field.rows({
    keys: rowKeys(positionTypes.length),
    nameOf: (_, key) => `type${key}`,
    fieldsOf: (key) => ({
      names: field.textarea(4000, {
        label: 'appraisalRound.field.byType',
        values: {type: positionTypes[Number(key)] ?? ''},
        rows: 3,
        optional: true,
      }),
    }),
  }),
}
export type Announcement = Versioned<typeof announcementFields>

export function announcementValues(round: AppraisalRoundTable) {
  const {forAll, byType} = competenciesIn(round)
  return {
    ...round,
    resultsWeight: formatWeight(round.resultsWeight),
    behaviourWeight: formatWeight(round.behaviourWeight),
    ...Object.fromEntries(bandsOf(round).map(({from}, at) => [`band${at}`, formatWeight(from)])),
    forAll: forAll.join('\n'),
    ...Object.fromEntries(positionTypes.map((type, at) => [`type${at}`, byType[type]?.join('\n')])),
  }
}

/**
 * Validates a round's rules: the weights add up to 100, the bands' lower limits descend, and the deadlines of the steps
 * are in order.
 */
export const checkAnnouncement = (input: Partial<Announcement>, round: AppraisalRoundTable): Problem[] => [
  ...weightProblems(input, schemeOf(round)),
  ...bandProblems(input, schemeOf(round)),
  ...dayProblems(input, round),
]

function weightProblems({resultsWeight, behaviourWeight}: Partial<Announcement>, {resultsAtLeast}: Scheme): Problem[] {
  const problems: Problem[] = []
  if (resultsWeight !== undefined && resultsWeight < resultsAtLeast)
    problems.push(problemAt('resultsWeight', 'appraisalRound.problem.results', {least: formatWeight(resultsAtLeast)}))
  if (resultsWeight !== undefined && behaviourWeight !== undefined && resultsWeight + behaviourWeight !== wholeWeight)
    problems.push(
      problemAt('behaviourWeight', 'appraisal.problem.weights', {sum: formatWeight(resultsWeight + behaviourWeight)}),
    )
  return problems
}

function bandProblems({bands = []}: Partial<Announcement>, {lowestPass}: Scheme): Problem[] {
  const unordered = bands.filter(({from}, at) => from >= (bands[at - 1]?.from ?? Infinity))
  if (unordered.length > 0) return unordered.map(({key}) => problemAt(`band${key}`, 'appraisalRound.problem.bands'))
  const lowest = bands.at(-1)
  if (lowest?.from === undefined || lowest.from >= lowestPass) return []
  return [problemAt(`band${lowest.key}`, 'appraisalRound.problem.lowestPass', {least: formatWeight(lowestPass)})]
}

const steps = ['agreedBy', 'scoredBy', 'reviewedBy', 'acknowledgedBy'] as const

function dayProblems(input: Partial<Announcement>, {startsOn, endsOn}: AppraisalRoundTable): Problem[] {
  const earliest = [startsOn, endsOn, input.scoredBy, input.reviewedBy]
  return steps.flatMap((step, at) => {
    const day = input[step]
    const before = earliest[at]
    return day && before && day < before ? [problemAt(step, 'appraisalRound.problem.order', {day: before})] : []
  })
}

export const publicationFields = {announcementNumber: field.text(120, {width: 'medium'}), announcedOn: field.actDay()}
export type Publication = Versioned<typeof publicationFields>
