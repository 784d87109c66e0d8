import type {Problem} from '#lib'
import {field, type Input, type Option, toUntranslatedOptions, type VersionedInput} from '#web'
import {buildFieldError, optionalChoice, requiredChoice, requiredIdentifierNumber} from '#web/fields'
import {changeOrCorrectionOptions} from '../fields.ts'
import {latestChangeCorrectionFields} from '../latest-change.ts'
import {civilServant, personnelTypes} from '../official/official.ts'
import {buildLevelOptions} from './level-options.ts'
import {administrationLevels} from './position.ts'
import {isLevelOfPositionType, levelRank, positionLevels, positionTypes} from './position-level.ts'

const oneOf = <V extends string>(values: readonly V[], extras: {help?: true; options?: Option[]} = {}) =>
  field.custom(
    {kind: 'select', options: toUntranslatedOptions(values), optional: true, width: 'medium', ...extras},
    optionalChoice(values),
  )

const positionFields = {
  kind: field.custom({kind: 'radios', options: toUntranslatedOptions(personnelTypes)}, requiredChoice(personnelTypes)),
  number: field.withSchema(field.text(60, {width: 'medium'}), requiredIdentifierNumber(60)),
  title: field.text(255),
  positionType: oneOf(positionTypes, {help: true}),
  levelLow: oneOf(positionLevels, {options: buildLevelOptions('positionType')}),
  levelHigh: oneOf(positionLevels, {options: buildLevelOptions('positionType')}),
  unitId: field.reference({help: true}),
  ministry: field.text(255),
  department: field.text(60, {help: true}),
  administration: field.select(administrationLevels, 'position.administration', {
    help: true,
    blank: 'position.administration.unknown',
    optional: true,
  }),
  registerKeeper: field.text(255, {optional: true}),
  payer: field.text(255, {optional: true}),
}

const reason = field.text(255, {label: 'position.reason', help: true})

export const newPositionFields = {
  ...positionFields,
  since: field.date({label: 'position.since', help: 'position.help.sinceNew', optional: true}),
}

/**
 * The fields for editing a position. `manner` is `change` if the values apply from a date, or `correction` if the old
 * values were a mistake. The staff category cannot be changed.
 */
export const positionChangeFields = {
  ...positionFields,
  manner: field.radios(['change', 'correction'], 'position.manner', {
    label: 'position.mannerLabel',
    options: changeOrCorrectionOptions('position'),
  }),
  since: field.date({label: 'position.since', help: 'position.help.sinceChange', optional: true}),
  reason,
}

/** The reason is stored with the position's state, whose column holds 255 characters. */
export const positionMistakeFields = {
  ...latestChangeCorrectionFields,
  reason: field.textarea(255, {label: 'paperRecord.field.reason', rows: 2}),
}

/** The date and reason fields for freezing, unfreezing or abolishing a position. */
export const positionStatusChangeFields = {since: field.date({label: 'position.since'}), reason}

export type PositionInput = Input<typeof positionFields>
export type PositionChange = VersionedInput<typeof positionChangeFields>
export type PositionStatusChangeInput = VersionedInput<typeof positionStatusChangeFields>

/**
 * Validates a position's type and levels against the Civil Service Act 2551, s.45 and s.46. A range must run from the
 * lower to the higher level.
 */
export function validatePositionLevels(input: Partial<PositionInput>): Problem[] {
  const {kind, positionType: type, levelLow: low, levelHigh: high} = input
  if (kind === undefined || type === undefined) return []
  if (kind !== civilServant)
    return type || low || high ? [buildFieldError('positionType', 'position.problem.noLevels', {kind})] : []
  if (type === null) return [buildFieldError('positionType', 'form.choiceRequired')]
  const problems = (['levelLow', 'levelHigh'] as const).flatMap((name) => {
    const level = input[name]
    return level && !isLevelOfPositionType(level, type)
      ? [buildFieldError(name, 'position.problem.otherType', {level, type})]
      : []
  })
  if (problems.length > 0 || !low || !high) return problems
  return levelRank(type, low) > levelRank(type, high)
    ? [buildFieldError('levelHigh', 'position.problem.rangeBackward')]
    : []
}
