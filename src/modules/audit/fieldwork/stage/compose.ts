// Runs several actions for one form, so that the problems of all of them come back together.
import type {Tx} from '#core'
import {type Problem, Refusal} from '#lib'
import {engagements} from '../engagement/engagement.store.ts'

/** Runs one action. `fieldOf` gives the form's name for a field that the action names. */
export type Attempt = (action: () => Promise<unknown>, fieldOf?: (field: string) => string) => Promise<void>

/** @throws Refusal invalid, with `detail`, if any action was; the transaction then undoes the others */
export async function compose(actions: (attempt: Attempt) => Promise<void>, detail: Refusal['detail'] = {}) {
  const problems = new Map<string, Problem>()
  await actions(async (action, fieldOf = (field) => field) => {
    try {
      await action()
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      // A gate that is shut because an earlier action failed would only hide that action's problem.
      if (error.kind !== 'invalid' && problems.size === 0) throw error
      for (const {field, message} of error.problems) {
        const problem = {field: fieldOf(field), message}
        problems.set(JSON.stringify(problem), problem)
      }
    }
  })
  if (problems.size > 0) throw new Refusal('invalid', {key: 'refusal.invalid'}, [...problems.values()], detail)
}

/** The engagement's version after the actions so far. The one that the person saw is compared before the first. */
export const versionNow = async (tx: Tx, id: string): Promise<number> =>
  (await engagements.locked(tx, id, null)).version
