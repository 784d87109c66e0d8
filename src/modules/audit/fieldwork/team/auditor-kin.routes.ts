import type {Deps} from '#core'
import {notFound} from '#lib'
import {serveList} from '#services/lists'
import {type Ctx, createChildEntryLoader, field, formGroup, type Routes, withdrawalForm} from '#web'
import {agencyOptions, listAuditableAgencies} from '../../agencies.ts'
import type {AuditorRow} from '../../planning/auditor/auditor.store.ts'
import {auditorsPath} from '../../planning/auditor/auditor.ts'
import {auditorRelativeWithdrawal, endRelativeEmployment, recordAuditorRelative} from './auditor-kin.actions.ts'
import {auditorCrumbs, auditorRelativeList, loadAuditor} from './auditor-kin.list.ts'
import {listAuditorRelatives} from './auditor-kin.store.ts'
import {auditorRelativesPath} from './auditor-kin.ts'
import {auditorRelativeFields} from './team.fields.ts'

const kinRoute = `${auditorsPath}/:id/kin`

/** Routes for an auditor's relatives, which only that auditor and the chief audit executive may see. */
export function auditorRelativeRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<AuditorRow>(router, deps, {
    messages: 'team',
    load: (ctx) => loadAuditor(ctx, deps, 'edit'),
    above: (row, t) => [...auditorCrumbs(row, t), {label: t('team.kinPage.title'), href: auditorRelativesPath(row.id)}],
  })
  serveList(router, deps, auditorRelativeList)
  form('kin', {
    path: `${kinRoute}/new`,
    postTo: kinRoute,
    fields: auditorRelativeFields,
    widgets: async () => ({
      agencyId: {options: agencyOptions(await listAuditableAgencies(deps.db))},
    }),
    version: () => 0,
    run: (tx, {id}, input) => recordAuditorRelative(tx, id, input),
    flash: 'team.said.kinRecorded',
  })
  const loadRelative = createChildEntryLoader(
    deps,
    (ctx) => loadAuditor(ctx, deps, 'edit'),
    listAuditorRelatives,
    'kin',
  )
  // Viewing the name of an auditor's relative must be logged, and only the list page does that. This form therefore
  // shows the relationship but not the name.
  form('withdrawal', {
    path: `${kinRoute}/:kin/mistake`,
    load: loadRelative,
    ...withdrawalForm(deps, auditorRelativeWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({what: t(`team.relation.${entry.relation}`)}),
  })
  form('kinEnd', {
    path: `${kinRoute}/:kin/end`,
    async load(ctx: Ctx) {
      const row = await loadAuditor(ctx, deps, 'edit')
      const relative = (await listAuditorRelatives(deps.db, row.id)).find(({id}) => id === ctx.params.kin)
      if (!relative) throw notFound()
      return {...row, relative}
    },
    fields: {endedOn: field.date({label: 'team.field.kinLastDay'})},
    values: () => ({endedOn: deps.clock.today()}),
    version: ({relative}) => relative.version,
    run: (tx, {id, relative}, {endedOn}, {version}) => endRelativeEmployment(tx, id, relative.id, {endedOn, version}),
    flash: 'team.said.kinEnded',
  })
}
