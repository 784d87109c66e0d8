import {can, type Translate} from '#core'
import {fullName} from '#thai'
import {type PageReader, pageHead} from '#web'
import type {AuditorRow} from '../auditor/auditor.store.ts'
import {auditorPath, auditorsPath} from '../auditor/auditor.ts'
import type {KinRow} from './auditor-kin.store.ts'
import {kinPath} from './auditor-kin.ts'

export const auditorCrumbs = (auditor: AuditorRow, t: Translate) => [
  {label: t('audit.auditors.title'), href: auditorsPath},
  {label: fullName(auditor), href: auditorPath(auditor.id)},
]

/** The relatives of an auditor who work at agencies. */
export function kinPage(auditor: AuditorRow, rows: readonly KinRow[], {ability, t}: PageReader) {
  const path = kinPath(auditor.id)
  const canEdit = can(ability, 'edit', 'AuditorKin', {officialId: auditor.id, unitId: auditor.unitId})
  return {
    ...pageHead(t('team.kinPage.title'), ...auditorCrumbs(auditor, t)),
    lead: t('team.kinPage.lead'),
    items: rows.map(({id, relation, name, agencyName, post, endedOn}) => ({
      id,
      name,
      relation: t(`team.relation.${relation}`),
      agency: agencyName,
      post,
      endedOn,
      end: canEdit && endedOn === null ? `${path}/${id}/end` : null,
      mistake: canEdit ? `${path}/${id}/mistake` : null,
    })),
    next: null,
    total: rows.length,
    add: canEdit ? `${path}/new` : null,
    empty: {why: t('team.kinPage.none'), todo: t('team.kinPage.noneTodo'), action: null},
  }
}
