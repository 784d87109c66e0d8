// The forms that say whom a docket is against, who works on it, and who may not know of it.

import type {Tx} from '#core'
import {invalid, type Message, orNotFound, type Problem} from '#lib'
import type {Answers, Asks} from '../../step/ask.ts'
import type {At} from '../../step/step.ts'
import type {Action} from '../access.store.ts'
import {docketPath} from '../docket.ts'

/** `row`: the id of the accused, duty or bar that the address names. */
export type AtRow = At & {row: string}

export type PeopleForm<A extends Asks = Asks> = {
  /** Its words are `dockets.<name>`: `title`, `lead`, `said` and the labels of its fields. */
  name: string
  /** Under the address of the docket. */
  path: string
  by: Action
  /** The name of whoever it is about. @throws Refusal not-found */
  about?(at: AtRow): string
  /** It shows what the docket says now, which another may change meanwhile. */
  versioned?: true
  /** What follows from a correction is shown before saving. */
  isCorrection?: true
  asks(at: AtRow): A | Promise<A>
  /** What does not fit together, among the answers that could be read. */
  problems?(at: AtRow, input: Partial<Answers<A>>): Problem[] | Promise<Problem[]>
  act(tx: Tx, at: AtRow, input: Answers<A>): Promise<unknown>
}

export const peopleForm = <A extends Asks>(form: PeopleForm<A>) => form as unknown as PeopleForm

export const formPath = ({path}: PeopleForm, docketId: string, row = ':row'): string =>
  `${docketPath(docketId)}/${path.replace(':row', row)}`

export const problem = (field: string, name: string, values?: Message['values']): Problem => ({
  field,
  message: {key: `dockets.problem.${name}`, ...(values && {values})},
})

export function refuseAll(problems: Problem[]): void {
  if (problems.length > 0) throw invalid(problems)
}

/** @throws Refusal not-found */
export function rowAmong<Row extends {id: string}>(rows: readonly Row[], id: string): Row {
  return orNotFound(rows.find((each) => each.id === id))
}
