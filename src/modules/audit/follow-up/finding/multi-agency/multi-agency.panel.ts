import {can, translator} from '#core'
import type {PanelLoader} from '#web'
import {listAuditedAgencies} from '../../../fieldwork/agency/engagement-agency.store.ts'
import {engagementById} from '../../../fieldwork/engagement/engagement.store.ts'
import {findInspectableFinding, listInspectableFindings} from '../finding.store.ts'
import {acceptsDraftFindings, commonFindingPath, findingPath, findingStateBadge} from '../finding.ts'
/** On the page of a finding of a round, lists the other agencies that have it, and offers to extend it. */
export const commonFindingPanels: PanelLoader = async ({db}, {ability}, {subject, id}, lang) => {
  const row = subject === 'Finding' ? await findInspectableFinding(db, ability, id) : undefined
  const engagement = row?.engagementId ? await engagementById(db, row.engagementId) : undefined
  if (!row || !engagement) return []
  const t = translator(lang)
  const all = row.commonId
    ? (await listInspectableFindings(db, ability, engagement.id)).filter((it) => it.commonId === row.commonId)
    : [row]
  const audited = await listAuditedAgencies(db, engagement.id)
  const isExtendable =
    audited.length > 1 &&
    row.state !== 'withdrawn' &&
    acceptsDraftFindings(engagement) &&
    can(ability, 'draft', 'Finding', row) &&
    audited.some(({agencyId}) => !all.some((it) => it.agencyId === agencyId && it.state !== 'withdrawn'))
  const others = all
    .filter((it) => it.id !== id)
    .map((it) => ({agency: it.agencyName, href: findingPath(it.id), badge: findingStateBadge(it, t)}))
  const extend = isExtendable ? commonFindingPath(engagement.id, id) : null
  return others.length > 0 || extend ? [{view: 'audit/finding/_common', model: {others, extend}}] : []
}
