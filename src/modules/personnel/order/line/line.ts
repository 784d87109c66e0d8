// A line of an order as a person enters it, and how it is stored.

import {idPattern} from '#lib'
import type {Input} from '#web'
import type {resignationFacts} from '../facts/facts.fields.ts'
import type {OrderLineTable} from '../tables.ts'
import type {lineFields} from './line.fields.ts'

type Typed = Input<typeof lineFields>
type Rare =
  | 'toDepartment'
  | 'toRegisterKeeper'
  | 'toPayer'
  | 'otherOffice'
  | 'lowerLevel'
  | 'administration'
  | keyof typeof resignationFacts

/** What only some kinds of order say may be missing. */
export type NewLine = Omit<Typed, Rare> & Partial<Pick<Typed, Rare>>

/** `details`: what only this kind of line has. `confirmed`: its unusual values are meant. */
export type LineInput = NewLine & {details?: object; confirmed?: boolean; byPerson?: boolean}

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
  otherOffice: line.otherOffice ?? null,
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
