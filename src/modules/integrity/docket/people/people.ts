// The shared definition of the forms that manage a docket's accused, assignments and access bars.

import type {Tx} from '#core'
import {invalid, type Message, orNotFound, type Problem} from '#lib'
import type {Answers, Asks} from '../../step/ask.ts'
import type {At} from '../../step/step.ts'
import type {Action} from '../access.store.ts'
import {docketPath} from '../docket.ts'

/**
 * The context of a form on a docket's people. `row` is the ID, from the URL, of an accused, assignment or access bar.
 */
export type AtRow = At & {row: string}

export type PeopleForm<A extends Asks = Asks> = {
  /** The form's name. Its messages are under `dockets.<name>`: `title`, `lead`, `said` and the field labels. */
  name: string
  /** The form's path, relative to the docket's path. */
  path: string
  by: Action
  /**
   * Returns the name of the person whom the form is about.
   * @throws Refusal not-found
   */
  about?(at: AtRow): string
  /** The form checks the docket's version, because it shows values that another user may change in the meantime. */
  versioned?: true
  /** The form is a correction, so its consequences are previewed before saving. */
  isCorrection?: true
  asks(at: AtRow): A | Promise<A>
  /** Validates the combination of those answers that could be parsed. */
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

/**
 * Returns the row with this ID.
 * @throws Refusal not-found
 */
export function rowAmong<Row extends {id: string}>(rows: readonly Row[], id: string): Row {
  return orNotFound(rows.find((each) => each.id === id))
}
