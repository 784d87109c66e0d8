import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {loadDisputeAndPermitTasks} from '#modules/damrongtham/counter/tasks.ts'
import {depsWithDatabase, serve} from '../../app.ts'
import {createTestPerson} from '../../people.ts'

type Office = {deps: Deps; province: string}

const officerOf = (deps: Deps, {province}: Office) =>
  createTestPerson(deps, {roles: ['centre-officer'], unitId: province})

/** Serves an existing test office with the clock set to `today`, and returns a client for a centre officer. */
export async function serveCentreOfficeOnDate(t: ExecutionContext, office: Office, today: string) {
  const deps = depsWithDatabase(office.deps.db, {today, keys: office.deps.keys})
  return {deps, officer: (await serve(t, deps)).as((await officerOf(deps, office)).cookie)}
}

/**
 * Returns the due dates of an officer's tasks at the Damrongtham centre's service counter. Each date is keyed by the
 * message key of the task's label, shortened by removing the substring `text`.
 */
export async function loadServiceCounterTaskDeadlines(deps: Deps, office: Office, text: string) {
  const tasks = await loadDisputeAndPermitTasks(deps, (await officerOf(deps, office)).caller)
  return Object.fromEntries(tasks.map(({label, dueOn}) => [label.key.replace(text, ''), dueOn]))
}
