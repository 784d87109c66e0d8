// The form fields for setting and announcing the rules of an appraisal round.
import type {Problem} from '#lib'
import {field, type VersionedInput} from '#web'
import {buildFieldError, requiredLineList} from '#web/fields'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {formatWeight, hundredPercentWeight, weightDecimalPlaces} from '../decimal.ts'
import {requiredScaledDecimalSchema} from '../decimal-field.ts'
import {buildNumberedRowKeys} from '../forms.ts'
import {competencyPositionTypes} from './competencies.ts'
import {getRoundScheme, parseRatingBands, parseRoundCompetencies} from './round.ts'
import type {AppraisalScheme, RatingBand} from './scheme.ts'

const percent = requiredScaledDecimalSchema({places: weightDecimalPlaces, min: 0, max: hundredPercentWeight})

/**
 * Builds a form field for the minimum score of each rating band, highest band first. The lowest band always starts at
 * 0, so it gets no field.
 */
export const buildRatingBandRows = (bands: readonly RatingBand[]) =>
  field.rows({
    keys: buildNumberedRowKeys(bands.length).slice(0, -1),
    nameOf: (_, key) => `band${key}`,
    fieldsOf: (key) => ({
      from: field.custom(
        {kind: 'number', label: 'appraisalRound.field.band', values: {grade: bands[Number(key)]?.grade ?? ''}},
        percent,
      ),
    }),
  })

export const roundRulesFields = {
  method: field.textarea(8000, {rows: 5}),
  resultsWeight: field.custom({kind: 'number'}, percent),
  behaviourWeight: field.custom({kind: 'number'}, percent),
  bands: buildRatingBandRows([]),
  lateLimit: field.integer(0, 366, {optional: true, help: 'appraisalRound.field.lateLimitHelp'}),
  agreedBy: field.date(),
  scoredBy: field.plannedDay(),
  reviewedBy: field.plannedDay(),
  acknowledgedBy: field.date(),
  forAll: field.custom({kind: 'textarea', rows: 6, help: 'appraisalRound.field.forAllHelp'}, requiredLineList(200)),
  byType: field.rows({
    keys: buildNumberedRowKeys(competencyPositionTypes.length),
    nameOf: (_, key) => `type${key}`,
    fieldsOf: (key) => ({
      names: field.textarea(4000, {
        label: 'appraisalRound.field.byType',
        values: {type: competencyPositionTypes[Number(key)] ?? ''},
        rows: 3,
        optional: true,
      }),
    }),
  }),
}
export type RoundRulesInput = VersionedInput<typeof roundRulesFields>

export function buildRoundRulesValues(round: AppraisalRoundTable) {
  const {forAll, byType} = parseRoundCompetencies(round)
  return {
    ...round,
    resultsWeight: formatWeight(round.resultsWeight),
    behaviourWeight: formatWeight(round.behaviourWeight),
    ...Object.fromEntries(parseRatingBands(round).map(({from}, at) => [`band${at}`, formatWeight(from)])),
    forAll: forAll.join('\n'),
    ...Object.fromEntries(competencyPositionTypes.map((type, at) => [`type${at}`, byType[type]?.join('\n')])),
  }
}

/** Validates a round's weights and bands against its appraisal scheme. */
export const validateRoundRules = (input: Partial<RoundRulesInput>, round: AppraisalRoundTable): Problem[] => [
  ...validateResultsWeight(input, getRoundScheme(round)),
  ...validateBands(input, getRoundScheme(round)),
]

const validateResultsWeight = ({resultsWeight}: Partial<RoundRulesInput>, {resultsAtLeast}: AppraisalScheme) =>
  resultsWeight !== undefined && resultsWeight < resultsAtLeast
    ? [buildFieldError('resultsWeight', 'appraisalRound.problem.results', {least: formatWeight(resultsAtLeast)})]
    : []

function validateBands({bands = []}: Partial<RoundRulesInput>, {lowestPass}: AppraisalScheme): Problem[] {
  const unordered = bands.filter(({from}, at) => from >= (bands[at - 1]?.from ?? Infinity))
  if (unordered.length > 0)
    return unordered.map(({key}) => buildFieldError(`band${key}`, 'appraisalRound.problem.bands'))
  const lowest = bands.at(-1)
  if (lowest?.from === undefined || lowest.from >= lowestPass) return []
  return [buildFieldError(`band${lowest.key}`, 'appraisalRound.problem.lowestPass', {least: formatWeight(lowestPass)})]
}

export const roundPublicationFields = {
  announcementNumber: field.text(120, {width: 'medium'}),
  announcedOn: field.actDay(),
}
export type RoundPublicationInput = VersionedInput<typeof roundPublicationFields>
