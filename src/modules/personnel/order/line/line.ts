// The form input for one official's line in a personnel order, and its conversion to a database row.

import {idPattern} from '#lib'
import type {Input} from '#web'
import type {appointmentFactFields, resignationFactFields} from '../facts/facts.fields.ts'
import type {OrderLineTable} from '../tables.ts'
import type {orderLineFields} from './line.fields.ts'

type LineFormInput = Input<typeof orderLineFields & typeof appointmentFactFields>
type OptionalField =
  | 'toDepartment'
  | 'toRegisterKeeper'
  | 'toPayer'
  | 'otherOffice'
  | 'lowerLevel'
  | 'administration'
  | keyof typeof resignationFactFields

/** The input for a new order entry. Fields that only some order types use are optional. */
export type NewOrderLine = Omit<LineFormInput, OptionalField> & Partial<Pick<LineFormInput, OptionalField>>

/**
 * A submitted order entry. `details` holds data specific to its action, and `confirmed` means that the user confirmed
 * unusual values.
 */
export type OrderLineInput = NewOrderLine & {details?: object; confirmed?: boolean}

/** Creates the input for a line of a personnel order with only the official set and every other field null. */
export const blankOrderLine = (officialId: string): NewOrderLine => ({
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

/** Converts a boolean to 1 or 0 for storage. An unknown value becomes null. */
export const toStoredYesNo = (input: boolean | null | undefined): number | null =>
  input === null || input === undefined ? null : Number(input)

type LinePayload = Pick<OrderLineTable, keyof NewOrderLine>

/** The columns of a line, always in the same order, so that equal lines are equal as JSON. */
export const toOrderLineColumns = (line: NewOrderLine): LinePayload => ({
  officialId: line.officialId,
  toUnitId: line.toUnitId,
  toPositionNumber: line.toPositionNumber,
  toPositionTitle: line.toPositionTitle,
  toPositionType: line.toPositionType,
  toPositionLevel: line.toPositionLevel,
  toDepartment: line.toDepartment ?? null,
  toRegisterKeeper: line.toRegisterKeeper ?? null,
  toPayer: line.toPayer ?? null,
  otherOffice: line.otherOffice ?? null,
  toSalary: line.toSalary,
  untilOn: line.untilOn,
  consent: toStoredYesNo(line.consent),
  administration: line.administration ?? null,
  lowerLevel: toStoredYesNo(line.lowerLevel),
  submittedOn: line.submittedOn ?? null,
  heldDays: line.heldDays ?? null,
  politicalOrElection: toStoredYesNo(line.politicalOrElection),
})

/** Returns a request value if it is a well-formed id, and otherwise null. */
export const parseRequestedOfficialId = (value: unknown): string | null =>
  typeof value === 'string' && idPattern.test(value) ? value : null
