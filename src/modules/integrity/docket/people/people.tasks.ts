import type {Caller, Deps} from '#core'
import {buildSummaryTask, type Task} from '#services/tasks'
import {docketPath} from '../docket.ts'
import {listAssigneesAwaitingConfirmation, listDocketsNeedingCustodian} from './people.store.ts'

/**
 * Returns a to-do task that counts the people assigned to dockets whose user accounts still need confirming. The task
 * links to one of the first person's dockets.
 */
export async function accountConfirmationTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  const waiting = await listAssigneesAwaitingConfirmation(db, ability)
  const href = `${docketPath(waiting[0]?.docketId ?? '')}#duties`
  return buildSummaryTask('dockets.admission.tile', waiting.length, href)
}

export async function custodianTasks({db}: Deps, {ability}: Caller): Promise<Task[]> {
  const dockets = await listDocketsNeedingCustodian(db, ability)
  return buildSummaryTask('complainant.custodian.title', dockets.length, docketPath(dockets[0]?.id ?? ''))
}
