import type {Reader, Translate} from '#core'
import type {LabelledDerivedValue} from '#web'
import {buildDatePreviewRow} from '../matter/consequences.ts'
import {matterStateBadge} from '../matter/matter.ts'
import {matterById} from '../tell/tell.store.ts'
import {listReferralEntries, referralById} from './link.store.ts'

/**
 * Lists a referral's derived values for the preview of a correction. Only the centre's staff (`isInside`) also see the
 * list of entries and the matter's status.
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
