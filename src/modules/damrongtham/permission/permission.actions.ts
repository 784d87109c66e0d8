import type {Deps, Reader, Tx} from '#core'
import {conflict, newId, seal} from '#lib'
import {lockProvince} from '#modules/personnel'
import {archiveIssued} from '#services/documents'
import {addDays, fiscalYearOf} from '#thai'
import type {State} from '#web'
import {lawOf} from '../counter/law.ts'
import {named, takeStep} from '../counter/step.ts'
import type {RequestInput} from './permission.fields.ts'
import {requestTemplates} from './permission.papers.ts'
import {requestSteps} from './permission.steps.ts'
import {delaysOf, manualOf, manuals, nextRequestNumber, requests} from './permission.store.ts'
import {type Case, contactPurpose, listIn} from './permission.ts'
import type {RequestTable} from './tables.ts'

/** Takes a request, and notes at once that it is complete or what it lacks. @returns its id */
export async function receiveRequest(tx: Tx, deps: Deps, manualId: string, input: RequestInput): Promise<string> {
  const manual = await manuals.lockForUpdate(tx, manualId, 'edit', null)
  if (manual.state !== 'current') throw conflict('manual.notCurrent')
  const {applicant, contact, receivedOn, supplyBy} = input
  const gaps = listIn(manual.papers).filter((document) => !input.papers.includes(document))
  const id = newId()
  const {unitId} = manual
  const fiscalYear = fiscalYearOf(receivedOn)
  await lockProvince(tx.db, unitId)
  const row = {
    ...{unitId, fiscalYear, manualId, applicant, receivedOn},
    number: await nextRequestNumber(tx.db, unitId, fiscalYear),
    contactSealed: seal(deps.keys, contactPurpose(id), contact),
    gaps: JSON.stringify(gaps),
    lacking: JSON.stringify(gaps),
    ...(gaps.length > 0
      ? ({state: 'incomplete', supplyBy} as const)
      : ({state: 'complete', completeOn: receivedOn, dueOn: addDays(receivedOn, manual.days)} as const)),
  }
  requests.tell(tx, {id, unitId}, 'received', (await requests.insert(tx, row, id)).payload)
  await archiveIssued(tx, deps, requestTemplates.note, id, {on: receivedOn})
  return id
}

export async function caseOf(deps: Deps, db: Reader, request: RequestTable): Promise<Case> {
  const [manual, delays, law] = await Promise.all([
    manualOf(db, request.manualId),
    delaysOf(db, [request.id]),
    lawOf(deps, db),
  ])
  return {request, manual, delays, law, today: deps.clock.today()}
}

/** @throws Refusal not-found, forbidden, conflict, invalid */
export async function takeRequestStep(
  tx: Tx,
  deps: Deps,
  id: string,
  name: string,
  body: State['body'],
): Promise<void> {
  const it = await caseOf(deps, tx.db, await requests.lockForUpdate(tx, id, 'edit', null))
  await takeStep(tx, deps, named(requestSteps, name), {...it, today: tx.today}, it.request.version, body)
}
