import type {Reader} from '#core'
import type {Message} from '#lib'
import {announcementRegisterCode, buildEnteredNumberWarnings} from '#services/registers'
import type {Day} from '#thai'

/**
 * Returns a confirmation prompt if an announcement's number is far beyond the last number in the province's register.
 */
export async function listAnnouncementNumberConfirmations(
  db: Reader,
  {unitId}: {unitId: string | null},
  text: string | null | undefined,
  on: Day,
): Promise<Message[]> {
  if (!unitId || !text) return []
  return buildEnteredNumberWarnings(db, {provinceId: unitId, code: announcementRegisterCode}, {text, on, cited: true})
}
