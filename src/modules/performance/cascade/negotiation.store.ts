import type {Reader, Translate, Writer} from '#core'
import {agreementById} from '../agreement/agreement.store.ts'
import {findOpenAgreementChange} from '../agreement/change.store.ts'
import {getEditionAfterChange} from '../agreement/change.ts'
import {listAgreementIndicators} from '../indicator/indicator.store.ts'
import {type CascadeDeviation, listCascadeDeviations, type ProposedAgreementTerms} from './negotiation.ts'

export const deleteCascadedWeight = (db: Writer, agreementId: string, parentId: string) =>
  db.deleteFrom('askedIndicator').where('agreementId', '=', agreementId).where('parentId', '=', parentId).execute()

export async function saveCascadedWeight(
  db: Writer,
  agreementId: string,
  parentId: string,
  weight: number,
): Promise<void> {
  await deleteCascadedWeight(db, agreementId, parentId)
  await db.insertInto('askedIndicator').values({agreementId, parentId, weight}).execute()
}

/** Lists the draft agreements to which an indicator is cascaded. */
export async function listCarryingDraftIds(db: Reader, parentId: string): Promise<string[]> {
  const rows = await db
    .selectFrom('indicator')
    .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
    .select('agreement.id')
    .where('indicator.parentId', '=', parentId)
    .where('agreement.state', '=', 'draft')
    .orderBy('agreement.id')
    .execute()
  return rows.map(({id}) => id)
}

/**
 * Loads an agreement and its indicators as proposed in a pending change request. If no change is pending, loads the
 * current agreement.
 */
async function loadProposedTerms(db: Reader, id: string): Promise<ProposedAgreementTerms | null> {
  const agreement = await agreementById(db, id)
  if (!agreement || agreement.state === 'cancelled') return null
  const change = await findOpenAgreementChange(db, id)
  if (!change) return {agreement, indicators: await listAgreementIndicators(db, id)}
  const {scale, periods, indicators} = getEditionAfterChange(change)
  return {agreement: {...agreement, scale, periods: JSON.stringify(periods)}, indicators}
}

/**
 * A higher-level performance agreement can pass indicators down to this one. Lists where this agreement's proposed
 * terms differ from what was passed down.
 */
export async function loadCascadeDeviations(db: Reader, id: string, t: Translate): Promise<CascadeDeviation[]> {
  const offer = await loadProposedTerms(db, id)
  if (!offer) return []
  const weights = await db.selectFrom('askedIndicator').selectAll().where('agreementId', '=', id).execute()
  const parentIds = [...weights, ...offer.indicators].flatMap(({parentId}) => parentId ?? [])
  if (parentIds.length === 0) return []
  const parents = await db
    .selectFrom('indicator')
    .innerJoin('agreement', 'agreement.id', 'indicator.agreementId')
    .selectAll('indicator')
    .select('agreement.scale')
    .where('indicator.id', 'in', parentIds)
    .where('indicator.weight', '>', 0)
    .where('agreement.state', '<>', 'cancelled')
    .orderBy('indicator.agreementId')
    .orderBy('indicator.number')
    .execute()
  const cascadedIndicators = parents.map((parent) => ({
    ...parent,
    askedWeight: weights.find(({parentId}) => parentId === parent.id)?.weight ?? null,
  }))
  return listCascadeDeviations(cascadedIndicators, offer, t)
}
