// A file is linked to its numbered post by the post's number and title, so a corrected title can make the post vacant.
import {type Reader, rowById, type Translate} from '#core'
import type {Consequence} from '#web'
import type {OfficialRow} from '../official-row.ts'

/**
 * Reports whether a correction has left vacant the position that the official held in `before`. A deliberate change of
 * the position number is not reported as a vacancy.
 */
export async function readPostHolding(db: Reader, before: OfficialRow, t: Translate): Promise<Consequence[]> {
  const {id, positionId, positionNumber: number} = before
  const now = positionId === null ? undefined : await rowById(db, 'official', id)
  if (!now || number === null) return []
  const isVacated = now.positionId === null && now.positionNumber === number
  return [
    {
      label: t('official.postHolding.label', {number}),
      value: t(isVacated ? 'official.postHolding.vacant' : 'official.postHolding.held'),
    },
  ]
}
