import {type Action, can, type Deps, recordSeen, type Translate} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {listRoutes} from '#services/lists'
import {fullName} from '#thai'
import {
  type Ctx,
  field,
  formGroup,
  idParam,
  loadEntry,
  type PageReader,
  pageHead,
  type Routes,
  readerOf,
  withdrawalForm,
} from '#web'
import {agencies, agencyOptions} from '../../agencies.ts'
import {type AuditorRow, visibleAuditor} from '../../planning/auditor/auditor.store.ts'
import {auditorPath, auditorsPath} from '../../planning/auditor/auditor.ts'
import {endKin, kinWithdrawal, noteKinViewed, recordKin} from './auditor-kin.actions.ts'
import {type KinRow, kinOf} from './auditor-kin.store.ts'
import {kinPath} from './auditor-kin.ts'
import {kinFields} from './team.fields.ts'

const auditorCrumbs = (auditor: AuditorRow, t: Translate) => [
  {label: t('audit.auditors.title'), href: auditorsPath},
  {label: fullName(auditor), href: auditorPath(auditor.id)},
]

/** The relatives of an auditor who work at agencies. */
function kinPage(auditor: AuditorRow, rows: readonly KinRow[], {ability, t}: PageReader) {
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

const kin = `${auditorsPath}/:id/kin`

/** Routes for an auditor's relatives, which only that auditor and the chief audit executive may see. */
export function auditorKinRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<AuditorRow>(router, deps, {
    messages: 'team',
    load: (ctx) => auditorOf(ctx, deps, 'edit'),
    above: (row, t) => [...auditorCrumbs(row, t), {label: t('team.kinPage.title'), href: kinPath(row.id)}],
  })
  listRoutes(router, deps, {path: kin, view: 'audit/auditor/kin', page: (ctx) => loadKin(ctx, deps)})
  form('kin', {
    path: `${kin}/new`,
    postTo: kin,
    fields: kinFields,
    widgets: async () => ({
      agencyId: {options: agencyOptions(await agencies(deps.db))},
    }),
    version: () => 0,
    run: (tx, {id}, input) => recordKin(tx, id, input),
    flash: 'team.said.kinRecorded',
  })
  const loadRelative = loadEntry(deps, (ctx) => auditorOf(ctx, deps, 'edit'), kinOf, 'kin')
  // This form omits the relative's name, because only the list page records who has seen the name.
  form('withdrawal', {
    path: `${kin}/:kin/mistake`,
    load: loadRelative,
    ...withdrawalForm(deps, kinWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({what: t(`team.relation.${entry.relation}`)}),
  })
  form('kinEnd', {
    path: `${kin}/:kin/end`,
    async load(ctx: Ctx) {
      const row = await auditorOf(ctx, deps, 'edit')
      const relative = (await kinOf(deps.db, row.id)).find(({id}) => id === ctx.params.kin)
      if (!relative) throw notFound()
      return {...row, relative}
    },
    fields: {endedOn: field.date({label: 'team.field.kinLastDay'})},
    values: () => ({endedOn: deps.clock.today()}),
    version: ({relative}) => relative.version,
    run: (tx, {id, relative}, {endedOn}, {version}) => endKin(tx, id, relative.id, {endedOn, version}),
    flash: 'team.said.kinEnded',
  })
}

/**
 * Loads the auditor named in the URL, and requires the permission for `action` on the auditor's relatives.
 * @throws Refusal not-found, forbidden
 */
async function auditorOf(ctx: Ctx, deps: Deps, action: Action<'AuditorKin'>): Promise<AuditorRow> {
  const id = idParam(ctx)
  const {ability} = ctx.state.caller
  const row = orNotFound(await visibleAuditor(deps.db, ability, id))
  if (!can(ability, action, 'AuditorKin', {officialId: id, unitId: row.unitId})) throw forbidden()
  return row
}

async function loadKin(ctx: Ctx, deps: Deps) {
  const row = await auditorOf(ctx, deps, 'read')
  const {caller} = ctx.state
  if (caller.actor.officialId !== row.id) await recordSeen(deps, caller, (tx) => noteKinViewed(tx, row.id))
  return kinPage(row, await kinOf(deps.db, row.id), readerOf(ctx, deps))
}
