// Runs several actions for one form, and reports the validation errors of all of them together.
import type {Tx} from '#core'
import {type Problem, Refusal} from '#lib'
import {engagements} from '../engagement/engagement.store.ts'

/**
 * Runs one action and collects its validation errors. `fieldOf` maps the action's field names to the form's field
 * names.
 */
export type ErrorCollectingActionRunner = (
  action: () => Promise<unknown>,
  fieldOf?: (field: string) => string,
) => Promise<void>

/**
 * Runs several actions and collects their validation errors.
 * @throws Refusal invalid, with `detail`, if any action's input was invalid. The transaction then rolls back all the
 * actions.
 */
export async function runActionsCollectingErrors(
  actions: (attempt: ErrorCollectingActionRunner) => Promise<void>,
  detail: Refusal['detail'] = {},
) {
  const problems = new Map<string, Problem>()
  await actions(async (action, fieldOf = (field) => field) => {
    try {
      await action()
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      // Once one action has failed validation, later actions may be refused only as a consequence. Ignore such
      // refusals, so that the user sees the original validation error.
      if (error.kind !== 'invalid' && problems.size === 0) throw error
      for (const {field, message} of error.problems) {
        const problem = {field: fieldOf(field), message}
        problems.set(JSON.stringify(problem), problem)
      }
    }
  })
  if (problems.size > 0) throw new Refusal('invalid', {key: 'refusal.invalid'}, [...problems.values()], detail)
}

/**
 * Reads the engagement's current row version. In a form that runs several actions, an earlier action may have
 * incremented it. The version that the user submitted is checked once, before the first action.
 */
export const currentEngagementVersion = async (tx: Tx, id: string): Promise<number> =>
  (await engagements.locked(tx, id, null)).version
