import {assertUnchanged, type Deps, type Work} from '#core'
import {conflict} from '#lib'
import {ownProvince} from '../law.ts'
import {readFacts, type Sent, type StepName, steps} from './breach.steps.ts'
import {breaches} from './breach.store.ts'
import {breachSubject} from './breach.ts'

/** @throws Refusal forbidden, invalid */
export async function recordBreach(work: Work, deps: Deps, body: Sent['body']): Promise<string> {
  const unitId = await ownProvince(work.db)
  work.require('keep', breachSubject, {unitId})
  return breaches.add(work, null, {unitId, ...(await readFacts(work, deps, null, body))})
}

/** @throws Refusal not-found, forbidden, conflict, invalid */
export async function takeStep(work: Work, deps: Deps, id: string, name: StepName, sent: Sent): Promise<void> {
  const {action, offered, take} = steps[name]
  const row = await breaches.held(work, id, action, null)
  if (row.destroyedOn || !offered(row)) throw conflict('dataBreach.problem.notNow')
  if (action === 'keep' && sent.body.version !== undefined) assertUnchanged(row, Number(sent.body.version))
  await take(work, deps, row, sent)
}
