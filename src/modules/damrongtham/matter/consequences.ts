// Previews the effects of correcting a matter, such as its new status and deadline. Correction forms show them before
// the user saves.
import type {Deps, Reader, Translate} from '#core'
import type {Day} from '#thai'
import type {LabelledDerivedValue} from '#web'
import {loadAnswerDeadlineCalculator} from '../notification/deadline.ts'
import {matterById} from '../tell/tell.store.ts'
import {matterNumber, matterStateBadge} from './matter.ts'

export const buildDatePreviewRow = (label: string, day: Day | null, t: Translate): LabelledDerivedValue => ({
  label: t(label),
  value: day && t('centreCorrection.day', {day}),
})

export async function describeMatterCorrectionEffects(
  deps: Deps,
  db: Reader,
  id: string,
  t: Translate,
): Promise<LabelledDerivedValue[]> {
  const matter = await matterById(db, id)
  return [
    {label: t('matter.field.number'), value: matterNumber(matter)},
    {label: t('centreCorrection.matterState'), value: matterStateBadge(matter, t).label},
    buildDatePreviewRow('telling.dueOn', (await loadAnswerDeadlineCalculator(deps, db))(matter), t),
    buildDatePreviewRow('matter.field.toldOn', matter.toldOn, t),
  ]
}
