import {type Action, can, type Deps, recordReadAccess, type Translate} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {listRoutes} from '#services/lists'
import {fullName} from '#thai'
import {
  type Ctx,
  createChildEntryLoader,
  field,
  formGroup,
  getPageViewerContext,
  idParam,
  type PageViewerContext,
  pageHead,
  type Routes,
  withdrawalForm,
} from '#web'
import {agencyOptions, listAuditableAgencies} from '../../agencies.ts'
import {type AuditorRow, visibleAuditor} from '../../planning/auditor/auditor.store.ts'
import {auditorPath, auditorsPath} from '../../planning/auditor/auditor.ts'
import {
  auditorRelativeWithdrawal,
  endRelativeEmployment,
  logAuditorRelativesViewed,
  recordAuditorRelative,
} from './auditor-kin.actions.ts'
import {type AuditorRelativeRow, listAuditorRelatives} from './auditor-kin.store.ts'
import {auditorRelativesPath} from './auditor-kin.ts'
import {auditorRelativeFields} from './team.fields.ts'

const auditorCrumbs = (auditor: AuditorRow, t: Translate) => [
  {label: t('audit.auditors.title'), href: auditorsPath},
  {label: fullName(auditor), href: auditorPath(auditor.id)},
]

/** The relatives of an auditor who work at agencies. */
function kinPage(auditor: AuditorRow, rows: readonly AuditorRelativeRow[], {ability, t}: PageViewerContext) {
  const path = auditorRelativesPath(auditor.id)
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

const kinRoute = `${auditorsPath}/:id/kin`

/** Routes for an auditor's relatives, which only that auditor and the chief audit executive may see. */
export function auditorRelativeRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<AuditorRow>(router, deps, {
    messages: 'team',
    load: (ctx) => loadAuditor(ctx, deps, 'edit'),
    above: (row, t) => [...auditorCrumbs(row, t), {label: t('team.kinPage.title'), href: auditorRelativesPath(row.id)}],
  })
  listRoutes(router, deps, {path: kinRoute, view: 'audit/auditor/kin', page: (ctx) => loadKin(ctx, deps)})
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

/**
 * Loads the auditor named in the URL, and requires the permission for `action` on the auditor's relatives.
 * @throws Refusal not-found, forbidden
 */
async function loadAuditor(ctx: Ctx, deps: Deps, action: Action<'AuditorKin'>): Promise<AuditorRow> {
  const id = idParam(ctx)
  const {ability} = ctx.state.caller
  const row = orNotFound(await visibleAuditor(deps.db, ability, id))
  if (!can(ability, action, 'AuditorKin', {officialId: id, unitId: row.unitId})) throw forbidden()
  return row
}

async function loadKin(ctx: Ctx, deps: Deps) {
  const row = await loadAuditor(ctx, deps, 'read')
  const {caller} = ctx.state
  if (caller.actor.officialId !== row.id)
    await recordReadAccess(deps, caller, (tx) => logAuditorRelativesViewed(tx, row.id))
  return kinPage(row, await listAuditorRelatives(deps.db, row.id), getPageViewerContext(ctx, deps))
}
