// A line of an order as a person enters it, and how it is stored.
import {z} from 'zod'
import {idPattern} from '#lib'
import {
  answer,
  optionalBaht,
  optionalChoice,
  optionalNumberText,
  optionalText,
  optionalThaiDate,
  optionalWholeNumber,
  problemAt,
  requiredText,
  withCrossChecks,
} from '#web/fields'
import {administrations} from '../../position/position.ts'
import {levelBelongsTo, positionLevels, positionTypes} from '../../position/position-level.ts'
import type {OrderLineTable} from '../tables.ts'

/** What the law needs to know about an appointment, besides what the order does. Null or missing: not known. */
export const appointmentFacts = {
  consent: answer(),
  lowerLevel: answer().optional(),
  administration: optionalChoice(administrations).optional(),
}

/** What the law needs to know about a resignation. */
export const resignationFacts = {
  submittedOn: optionalThaiDate().optional(),
  heldDays: optionalWholeNumber(0, 9999).optional(),
  politicalOrElection: answer().optional(),
}

export const newLine = withCrossChecks(
  z.object({
    officialId: requiredText(26),
    toUnitId: optionalText(26),
    toPositionNumber: optionalNumberText(60),
    toPositionTitle: optionalText(200),
    toPositionType: optionalChoice(positionTypes),
    toPositionLevel: optionalChoice(positionLevels),
    toDepartment: optionalText(200).optional(),
    toRegisterKeeper: optionalText(200).optional(),
    toPayer: optionalText(200).optional(),
    toSalary: optionalBaht(),
    untilOn: optionalThaiDate(),
    ...appointmentFacts,
    ...resignationFacts,
  }),
  ({toPositionType: type, toPositionLevel: level}) =>
    type && level && !levelBelongsTo(level, type)
      ? [problemAt('toPositionLevel', 'order.problem.levelOfOtherType', {level, type})]
      : [],
)
export type NewLine = z.output<typeof newLine>

/** `details`: what only this kind of line has. `confirmed`: its unusual values are meant. */
export type LineInput = NewLine & {details?: object; confirmed?: boolean}

/** A line that names an official and leaves everything else open. */
export const openLine = (officialId: string): NewLine => ({
  officialId,
  toUnitId: null,
  toPositionNumber: null,
  toPositionTitle: null,
  toPositionType: null,
  toPositionLevel: null,
  toSalary: null,
  untilOn: null,
  consent: null,
})

/** Yes and no as 1 and 0; null for not known. */
export const storedAnswer = (input: boolean | null | undefined): number | null =>
  input === null || input === undefined ? null : Number(input)

type LinePayload = Pick<OrderLineTable, keyof NewLine>

/** The columns of a line, always in the same order, so that equal lines are equal as JSON. */
export const storedLine = (line: NewLine): LinePayload => ({
  officialId: line.officialId,
  toUnitId: line.toUnitId,
  toPositionNumber: line.toPositionNumber,
  toPositionTitle: line.toPositionTitle,
  toPositionType: line.toPositionType,
  toPositionLevel: line.toPositionLevel,
  toDepartment: line.toDepartment ?? null,
  toRegisterKeeper: line.toRegisterKeeper ?? null,
  toPayer: line.toPayer ?? null,
  toSalary: line.toSalary,
  untilOn: line.untilOn,
  consent: storedAnswer(line.consent),
  administration: line.administration ?? null,
  lowerLevel: storedAnswer(line.lowerLevel),
  submittedOn: line.submittedOn ?? null,
  heldDays: line.heldDays ?? null,
  politicalOrElection: storedAnswer(line.politicalOrElection),
})

/** The id that a request names, if it is one. */
export const requestedId = (value: unknown): string | null =>
  typeof value === 'string' && idPattern.test(value) ? value : null
