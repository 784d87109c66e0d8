import {type Action, can, type Deps, recordSeen, type Tx, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {type Ctx, callerOf, type Done, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {agencies} from '../agencies.ts'
import {type AuditorRow, visibleAuditor} from '../auditor/auditor.store.ts'
import {auditorsPath} from '../auditor/auditor.ts'
import {readerOf} from '../reader.ts'
import {endKin, noteKinViewed, recordKin} from './auditor-kin.actions.ts'
import {kinEndForm, kinPage, newKinForm} from './auditor-kin.page.ts'
import {kinOf} from './auditor-kin.store.ts'
import {kinEnd, kinPath, newKin} from './auditor-kin.ts'

const kin = `${auditorsPath}/:id/kin`

/** The relatives of an auditor, shown to him and to the head of his unit. */
export function auditorKinRoutes(router: Routes, deps: Deps): void {
  router.get(kin, (ctx) => showKin(ctx as Ctx, deps))
  formRoute(router, {
    path: `${kin}/new`,
    action: kin,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'team.said.kinRecorded', (tx, id) => recordKin(tx, id, readForm(newKin, ctx.state.body))),
  })
  formRoute(router, {
    path: `${kin}/:kin/end`,
    show: (ctx, formState) => showEnd(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'team.said.kinEnded', (tx, id) =>
        endKin(tx, id, String(ctx.params.kin), readForm(kinEnd, ctx.state.body)),
      ),
  })
}

/**
 * The auditor named by the address, for those who may see or keep his relatives.
 * @throws Refusal not-found, forbidden
 */
async function auditorOf(ctx: Ctx, deps: Deps, action: Action<'AuditorKin'>): Promise<AuditorRow> {
  const {id = ''} = ctx.params
  const {ability} = ctx.state.caller
  const row = idPattern.test(id) ? await visibleAuditor(deps.db, ability, id) : undefined
  if (!row) throw notFound()
  if (!can(ability, action, 'AuditorKin', {officialId: id, unitId: row.unitId})) throw forbidden()
  return row
}

async function showKin(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await auditorOf(ctx, deps, 'read')
  const {caller} = ctx.state
  if (caller.actor.officialId !== row.id) await recordSeen(deps, caller, (tx) => noteKinViewed(tx, row.id))
  show(ctx, deps, 'audit/auditor/kin', kinPage(row, await kinOf(deps.db, row.id), readerOf(ctx, deps)))
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await auditorOf(ctx, deps, 'edit')
  const all = await agencies(deps.db, ctx.state.caller.ability)
  show(ctx, deps, 'form', newKinForm(row, all, formState, translatorFor(ctx)), formState.status)
}

async function showEnd(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await auditorOf(ctx, deps, 'edit')
  const one = (await kinOf(deps.db, row.id)).find(({id}) => id === ctx.params.kin)
  if (!one) throw notFound()
  show(ctx, deps, 'form', kinEndForm(row, one, deps.clock.today(), formState, translatorFor(ctx)), formState.status)
}

async function change(
  ctx: Ctx,
  deps: Deps,
  flashKey: string,
  act: (tx: Tx, id: string) => Promise<void>,
): Promise<Done> {
  const row = await auditorOf(ctx, deps, 'edit')
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, row.id)
    return kinPath(row.id)
  })
  return {location, flash: {key: flashKey}}
}
