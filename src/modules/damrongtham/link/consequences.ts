import type {Reader, Translate} from '#core'
import type {LabelledDerivedValue} from '#web'
import {buildDatePreviewRow} from '../matter/consequences.ts'
import {matterStateBadge} from '../matter/matter.ts'
import {matterById} from '../tell/tell.store.ts'
import {listReferralEntries, referralById} from './link.store.ts'

/**
 * Lists the referral's status and dates, so that a correction's preview can show how they would change. Staff of the
 * Damrongtham centre (`isInside`) also see the referral's history entries and the matter's status.
 */
export async function describeReferralCorrectionEffects(
  db: Reader,
  id: string,
  isInside: boolean,
  t: Translate,
): Promise<LabelledDerivedValue[]> {
  const link = await referralById(db, id)
  if (!link) return []
  const own = [
    {label: t('centreCorrection.linkState'), value: t(`link.state.${link.state}`)},
    ...(['receivedOn', 'dueOn', 'reportedOn'] as const).map((name) =>
      buildDatePreviewRow(`link.field.${name}`, link[name], t),
    ),
  ]
  if (!isInside) return own
  const kinds = (await listReferralEntries(db, [id])).reverse().map(({kind}) => t(`link.kind.${kind}`))
  return [
    ...own,
    {label: t('link.entries'), value: kinds.join(', ') || null},
    {label: t('centreCorrection.matterState'), value: matterStateBadge(await matterById(db, link.matterId), t).label},
  ]
}
