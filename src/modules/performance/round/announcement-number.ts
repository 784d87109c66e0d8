import type {Reader} from '#core'
import type {Message} from '#lib'
import {announcementRegister, typedNumberQuestions} from '#services/registers'
import type {Day} from '#thai'

/** Asks back the number of an announcement if it is far beyond the last number of the province's register. */
export async function announcementNumberQuestions(
  db: Reader,
  {unitId}: {unitId: string | null},
  text: string | null | undefined,
  on: Day,
): Promise<Message[]> {
  if (!unitId || !text) return []
  return typedNumberQuestions(db, {provinceId: unitId, code: announcementRegister}, {text, on, cited: true})
}
