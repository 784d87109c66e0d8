import type {z} from 'zod'
import type {Tx} from '#core'
import {idPattern} from '#lib'
import type {State} from '#web'
import {readForm} from '#web/fields'
import {visibleAuditable} from './auditable.store.ts'
import {agencyProblems, filledFrom} from './subject-choice.ts'

/** Reads the form of an item that may name a thing of the universe. @throws Refusal invalid, with all fields at once */
export async function readWithSubject<S extends z.ZodType>({db, ability}: Tx, schema: S, body: State['body']) {
  const id = String(body.auditableId ?? '')
  const thing = idPattern.test(id) ? await visibleAuditable(db, ability, id) : undefined
  const filled = filledFrom(thing, body)
  return readForm(schema, filled, agencyProblems(thing, filled.agencyId))
}
