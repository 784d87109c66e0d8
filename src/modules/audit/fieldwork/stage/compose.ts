// Runs several actions for one form, and reports the validation errors of all of them together.
import type {Tx} from '#core'
import {type Problem, Refusal} from '#lib'
import {engagements} from '../engagement/engagement.store.ts'

/**
 * Runs one action and collects its validation errors. `fieldOf` maps the action's field names to the form's field
 * names.
 */
export type AttemptAction = (action: () => Promise<unknown>, fieldOf?: (field: string) => string) => Promise<void>

/**
 * Runs several actions and collects their validation errors.
 * @throws Refusal invalid, with `detail`, if any action's input was invalid. The transaction then rolls back all the
 * actions.
 */
export async function composeActions(
  actions: (attempt: AttemptAction) => Promise<void>,
  detail: Refusal['detail'] = {},
) {
  const problems = new Map<string, Problem>()
  await actions(async (action, fieldOf = (field) => field) => {
    try {
      await action()
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      // After a validation error, ignore other refusals. They may result from the failed action, and would hide its
      // error.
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
 * Returns the engagement's version after the actions run so far. The version that the user saw is checked before the
 * first action.
 */
export const currentEngagementVersion = async (tx: Tx, id: string): Promise<number> =>
  (await engagements.locked(tx, id, null)).version
