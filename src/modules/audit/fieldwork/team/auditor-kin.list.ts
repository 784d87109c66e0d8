// The relatives of an auditor who work at agencies. Only that auditor and the chief audit executive may see them.
import {type Action, can, type Deps, recordReadAccess, type Translate} from '#core'
import {forbidden, orNotFound} from '#lib'
import {defineList} from '#services/lists'
import {fullName} from '#thai'
import {type Ctx, idParam} from '#web'
import {type AuditorRow, visibleAuditor} from '../../planning/auditor/auditor.store.ts'
import {auditorPath, auditorsPath} from '../../planning/auditor/auditor.ts'
import {logAuditorRelativesViewed} from './auditor-kin.actions.ts'
import {type AuditorRelativeRow, listAuditorRelatives} from './auditor-kin.store.ts'
import {auditorRelativesPath} from './auditor-kin.ts'

export const auditorCrumbs = (auditor: AuditorRow, t: Translate) => [
  {label: t('audit.auditors.title'), href: auditorsPath},
  {label: fullName(auditor), href: auditorPath(auditor.id)},
]

/**
 * Loads the auditor named in the URL, and requires the permission for `action` on the auditor's relatives.
 * @throws Refusal not-found, forbidden
 */
export async function loadAuditor(ctx: Ctx, deps: Deps, action: Action<'AuditorKin'>): Promise<AuditorRow> {
  const id = idParam(ctx)
  const {ability} = ctx.state.caller
  const row = orNotFound(await visibleAuditor(deps.db, ability, id))
  if (!can(ability, action, 'AuditorKin', {officialId: id, unitId: row.unitId})) throw forbidden()
  return row
}

export const auditorRelativeList = defineList<AuditorRelativeRow, AuditorRow>({
  path: auditorRelativesPath(':id'),
  title: 'team.kinPage.title',
  allows: () => true,
  load: (ctx, deps) => loadAuditor(ctx, deps, 'read'),
  isGrouped: false,
  exports: false,
  open({deps, caller, ability, t}, auditor) {
    const path = auditorRelativesPath(auditor.id)
    const canEdit = can(ability, 'edit', 'AuditorKin', {officialId: auditor.id, unitId: auditor.unitId})
    return {
      // Without `sortOnly`, the filter would put a relative's details into an address.
      columns: [
        {name: 'name', label: t('team.field.kinName'), value: (row) => row.name, sortOnly: true},
        {
          name: 'relation',
          label: t('team.field.relation'),
          value: (row) => t(`team.relation.${row.relation}`),
          sortOnly: true,
        },
        {name: 'agency', label: t('team.field.agency'), value: (row) => row.agencyName, sortOnly: true},
        {name: 'post', label: t('team.field.post'), value: (row) => row.post, sortOnly: true},
        {name: 'endedOn', label: t('team.field.kinLastDay'), kind: 'day', value: (row) => row.endedOn},
      ],
      readAll: () => listAuditorRelatives(deps.db, auditor.id),
      rowActions: ({id, endedOn}) => [
        canEdit && endedOn === null && {label: t('team.form.kinEnd.title'), href: `${path}/${id}/end`},
        canEdit && {label: t('auditCorrection.withdrawal.link'), href: `${path}/${id}/mistake`},
      ],
      async recordRead() {
        if (caller.actor.officialId !== auditor.id)
          await recordReadAccess(deps, caller, (tx) => logAuditorRelativesViewed(tx, auditor.id))
      },
      page: () => ({
        above: auditorCrumbs(auditor, t),
        lead: t('team.kinPage.lead'),
        add: canEdit && {label: t('team.form.kin.title'), href: `${path}/new`},
        empty: {why: t('team.kinPage.none'), todo: t('team.kinPage.noneTodo')},
      }),
    }
  },
})
