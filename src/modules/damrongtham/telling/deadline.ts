import type {Deps, Reader} from '#core'
import {deadlines} from '#modules/compliance'
import type {Day} from '#thai'
import {answerClock} from '../matter/matter.ts'
import {tellingRule} from './telling.ts'

/** Returns a function that calculates the due date for answering a matter's petitioner. */
export async function answerDeadline(
  deps: Deps,
  db: Reader = deps.db,
): Promise<(matter: Parameters<typeof answerClock>[0]) => Day | null> {
  const {dueOn} = await deadlines(deps, db, {answer: tellingRule})
  return (matter) => dueOn('answer', {receivedOn: answerClock(matter).from})
}
