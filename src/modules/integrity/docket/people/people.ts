// The shared definition of the forms that manage a docket's accused, assignments and access bars.

import type {Tx} from '#core'
import {invalid, type Message, orNotFound, type Problem} from '#lib'
import type {StepAnswers, StepQuestions} from '../../step/ask.ts'
import type {DocketStepContext} from '../../step/step.ts'
import type {DocketAction} from '../access.store.ts'
import {docketPath} from '../docket.ts'

/**
 * The context of a form on a docket's people. `row` is the ID, from the URL, of an accused, assignment or access bar.
 */
export type DocketPeopleFormContext = DocketStepContext & {row: string}

export type DocketPeopleFormDefinition<A extends StepQuestions = StepQuestions> = {
  /** The form's name. Its messages are under `dockets.<name>`: `title`, `lead`, `said` and the field labels. */
  name: string
  /** The form's path, relative to the docket's path. */
  path: string
  by: DocketAction
  /**
   * Returns the name of the person whom the form is about.
   * @throws Refusal not-found
   */
  about?(at: DocketPeopleFormContext): string
  /** The form checks the docket's version, because it shows values that another user may change in the meantime. */
  versioned?: true
  /** The form is a correction, so its consequences are previewed before saving. */
  isCorrection?: true
  asks(at: DocketPeopleFormContext): A | Promise<A>
  /** Runs the validation that involves several form fields. `input` omits any field whose value could not be parsed. */
  problems?(at: DocketPeopleFormContext, input: Partial<StepAnswers<A>>): Problem[] | Promise<Problem[]>
  act(tx: Tx, at: DocketPeopleFormContext, input: StepAnswers<A>): Promise<unknown>
}

export const defineDocketPeopleForm = <A extends StepQuestions>(form: DocketPeopleFormDefinition<A>) =>
  form as unknown as DocketPeopleFormDefinition

export const docketPeopleFormPath = ({path}: DocketPeopleFormDefinition, docketId: string, row = ':row'): string =>
  `${docketPath(docketId)}/${path.replace(':row', row)}`

export const buildDocketFieldError = (field: string, name: string, values?: Message['values']): Problem => ({
  field,
  message: {key: `dockets.problem.${name}`, ...(values && {values})},
})

export function throwIfProblems(problems: Problem[]): void {
  if (problems.length > 0) throw invalid(problems)
}

/**
 * Returns the row with this ID.
 * @throws Refusal not-found
 */
export function requireRowInList<Row extends {id: string}>(rows: readonly Row[], id: string): Row {
  return orNotFound(rows.find((each) => each.id === id))
}
