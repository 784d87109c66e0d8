import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {buildTaskQueue, collectTasks} from '#services/tasks'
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
 * Returns the earliest due date of each of an officer's tasks whose label's message key begins with `prefix`. The dates
 * are keyed by the rest of that key.
 */
export async function loadServiceCounterTaskDeadlines(deps: Deps, office: Office, prefix: string) {
  await runComplianceCheck(deps)
  const queue = buildTaskQueue(await collectTasks(deps, (await officerOf(deps, office)).caller), deps.clock.today())
  const tasks = queue.filter(({label}) => label.key.startsWith(prefix)).reverse()
  return Object.fromEntries(tasks.map(({label, dueOn}) => [label.key.replace(prefix, ''), dueOn]))
}
