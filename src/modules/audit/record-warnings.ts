// The warnings that the pages of plans and engagements show in addition to compliance results. They are also printed
// for the signer.
import {type Ability, can, type Deps, type Module, translator} from '#core'
import {findOpenDecision, findVisibleDecision} from '#services/approvals'
import type {Lang} from '#thai'
import {engagementById, isDroppedFromPlan} from './fieldwork/engagement/engagement.store.ts'
import {buildLateResponseWarnings} from './fieldwork/report/report-since.page.ts'
import {longTermPlanById} from './planning/long-term-plan/long-term-audit-plan.store.ts'
import {filterItemsOfClosedAgencies} from './planning/long-term-plan/long-term-audit-plan.ts'
import {listLongTermItems} from './planning/long-term-plan/long-term-item.store.ts'
import {planById} from './planning/plan/annual-audit-plan.store.ts'
import {listAnnualPlanWarnings} from './planning/plan/read-plan.ts'

/**
 * The user for whom warnings are listed. `readsRequest` means that the user may read the record's pending approval
 * request, and so may print its approval slip.
 */
type WarningReader = {ability: Ability; lang: Lang; readsRequest: boolean}

const warningsBySubject: Record<string, (deps: Deps, id: string, reader: WarningReader) => Promise<string[]>> = {
  async AnnualAuditPlan(deps, id, {ability, lang, readsRequest}) {
    const plan = await planById(deps.db, id)
    if (!plan || !(readsRequest || can(ability, 'inspect', 'AnnualAuditPlan', plan))) return []
    return listAnnualPlanWarnings(deps, plan, lang)
  },
  async LongTermAuditPlan({db}, id, {ability, lang, readsRequest}) {
    const plan = await longTermPlanById(db, id)
    if (!plan || !(readsRequest || can(ability, 'read', 'LongTermAuditPlan', plan))) return []
    const names = new Set(
      filterItemsOfClosedAgencies(await listLongTermItems(db, id)).map(({agencyName}) => agencyName),
    )
    return [...names].map((name) => translator(lang)('engagement.notice.agencyClosed', {name}))
  },
  async Engagement({db}, id, {ability, lang, readsRequest}) {
    const engagement = await engagementById(db, id)
    if (!engagement || !(readsRequest || can(ability, 'read', 'Engagement', engagement))) return []
    const t = translator(lang)
    const {agencyClosedOn, agencyName: name} = engagement
    return [
      ...((await isDroppedFromPlan(db, id)) ? [t('engagement.notice.dropped')] : []),
      ...(agencyClosedOn === null ? [] : [t('engagement.notice.agencyClosed', {name})]),
      ...(readsRequest ? await buildLateResponseWarnings(db, engagement, t) : []),
    ]
  },
}

export const recordWarnings: NonNullable<Module['recordWarnings']> = async (deps, {ability}, {subject, id}, {lang}) => {
  const readWarnings = warningsBySubject[subject]
  if (!readWarnings) return []
  const request = await findOpenDecision(deps.db, subject, id)
  const readsRequest = Boolean(request && (await findVisibleDecision(deps.db, ability, request.id))?.readable)
  return (await readWarnings(deps, id, {ability, lang, readsRequest})).map((text) => ({text, isSecret: false}))
}
