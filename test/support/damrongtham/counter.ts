import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {counterTasks} from '#modules/damrongtham/counter/tasks.ts'
import {depsOn, serve} from '../app.ts'
import {person} from '../people.ts'

type Office = {deps: Deps; province: string}

const officerOf = (deps: Deps, {province}: Office) => person(deps, {roles: ['centre-officer'], unitId: province})

/** The same office on another day. */
export async function officeOn(t: ExecutionContext, office: Office, today: string) {
  const deps = depsOn(office.deps.db, {today, keys: office.deps.keys})
  return {deps, officer: (await serve(t, deps)).as((await officerOf(deps, office)).cookie)}
}

/** The days of an officer's tasks, by what follows `words` in their names. */
export async function tasksOf(deps: Deps, office: Office, text: string) {
  const tasks = await counterTasks(deps, (await officerOf(deps, office)).caller)
  return Object.fromEntries(tasks.map(({label, dueOn}) => [label.key.replace(text, ''), dueOn]))
}
