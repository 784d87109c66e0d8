// The date by which an agency must respond to a finding that may have been amended.
import type {Reader} from '#core'
import {addDays, type Day} from '#thai'
import {listFindingEditions} from './edition.store.ts'

/** Returns the latest of the letter's due date and the due dates that the finding's amendments have set. */
export async function calculateResponseDueDate(db: Reader, findingId: string, letterDueOn: Day): Promise<Day> {
  const amended = (await listFindingEditions(db, findingId)).flatMap(({kind, state, endedOn, answerDays}) =>
    kind === 'amendment' && state === 'issued' && endedOn ? addDays(endedOn, answerDays ?? 0) : [],
  )
  return amended.reduce((latest, day) => (day > latest ? day : latest), letterDueOn)
}
