import {assertUnchanged, type Deps, type Tx} from '#core'
import {conflict} from '#lib'
import {ownProvince} from '../law.ts'
import {readFacts, type Sent, type StepName, steps} from './breach.steps.ts'
import {breaches} from './breach.store.ts'
import {breachSubject} from './breach.ts'

/** @throws Refusal forbidden, invalid */
export async function recordBreach(tx: Tx, deps: Deps, body: Sent['body']): Promise<string> {
  const unitId = await ownProvince(tx.db)
  tx.require('edit', breachSubject, {unitId})
  return breaches.add(tx, null, {unitId, ...(await readFacts(tx, deps, null, body))})
}

/** @throws Refusal not-found, forbidden, conflict, invalid */
export async function takeStep(tx: Tx, deps: Deps, id: string, name: StepName, sent: Sent): Promise<void> {
  const {action, offered, take} = steps[name]
  const row = await breaches.lockForUpdate(tx, id, action, null)
  if (row.destroyedOn || !offered(row)) throw conflict('dataBreach.problem.notNow')
  if (action === 'edit' && sent.body.version !== undefined) assertUnchanged(row, Number(sent.body.version))
  await take(tx, deps, row, sent)
}
