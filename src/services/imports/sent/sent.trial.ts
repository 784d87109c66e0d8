// The preview of an import that has no page of its own is the import itself, rolled back. So the two cannot differ.
import {type Caller, type Deps, type Tx, transact} from '#core'
import {Refusal} from '#lib'
import {openQuestions, type Table} from '#lib/tables'
import {countNoted} from '../row-notes.ts'

const rollBack = new Error('the import was only tried out')
const maxProblems = 200

/** Leaves the result in the table's reading. @returns why the table would be refused as invalid, if it would */
export async function tryOut(
  deps: Deps,
  caller: Caller,
  {reading, rows}: Table,
  take: (tx: Tx) => Promise<unknown>,
): Promise<Refusal | null> {
  reading.trial = {taken: null, problems: []}
  if (rows.length === 0 || openQuestions(reading).length > 0) return null
  const error = await transact(deps, {...caller, submission: null}, async (tx) => {
    await take(tx)
    throw rollBack
  }).catch((thrown: unknown) => thrown)
  if (error === rollBack) {
    reading.trial.taken = rows.length - countNoted(reading, 'unmatched', 'skipped', 'differs', 'known')
    return null
  }
  if (!(error instanceof Refusal) || error.kind !== 'invalid') throw error
  reading.notes = {}
  reading.trial.problems = error.problems.slice(0, maxProblems).map(({message}) => message)
  return error
}
