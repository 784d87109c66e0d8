import type {ExecutionContext} from 'ava'
import type {Parts} from '#core'
import {counterTasks} from '#modules/damrongtham/counter/my-work.ts'
import {partsOn, serve} from './app.ts'
import {person} from './people.ts'

type Office = {parts: Parts; province: string}

const officerOf = (parts: Parts, {province}: Office) => person(parts, {roles: ['centre-officer'], unitId: province})

/** The same office on another day. */
export async function officeOn(t: ExecutionContext, office: Office, today: string) {
  const parts = partsOn(office.parts.db, {today, keys: office.parts.keys})
  return {parts, officer: (await serve(t, parts)).as((await officerOf(parts, office)).cookie)}
}

/** The days of an officer's tasks, by what follows `words` in their names. */
export async function tasksOf(parts: Parts, office: Office, words: string) {
  const tasks = await counterTasks(parts, (await officerOf(parts, office)).caller)
  return Object.fromEntries(tasks.map(({label, dueOn}) => [label.key.replace(words, ''), dueOn]))
}
