import {can, type Deps, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {ownAuditUnit, readerOf} from '#modules/audit'
import {attachedFlash, uploadsOf} from '#services/files'
import {type Ctx, callerOf, type Done, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {collectedEdition} from '../readiness/collectors.ts'
import {edition, type Standard, standardPath} from '../standard/standard.ts'
import {addEvidence, withdrawEvidence} from './evidence.actions.ts'
import {newEvidencePage, withdrawalPage} from './evidence.page.ts'
import {evidence} from './evidence.store.ts'
import {evidenceSubject, newEvidence, newEvidencePath, withdrawal, withdrawalPath} from './evidence.ts'
import type {StandardEvidenceTable} from './tables.ts'

export function evidenceRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: newEvidencePath(':code'),
    show: async (ctx, formState) => {
      const {standard} = await placeOf(ctx, deps)
      show(ctx, deps, 'form', newEvidencePage(standard, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) => submitNew(ctx, deps),
  })
  formRoute(router, {
    path: withdrawalPath(':id'),
    show: (ctx, formState) => showWithdrawal(ctx, deps, formState),
    submit: (ctx) => submitWithdrawal(ctx, deps),
  })
}

/**
 * The standard at this address. Evidence belongs to the edition that the collectors use; other editions lead there by
 * their crosswalk.
 */
async function placeOf(ctx: Ctx, deps: Deps): Promise<{standard: Standard; unitId: string}> {
  const standard = edition(collectedEdition).standards.find(({code}) => code === ctx.params.code)
  const {ability} = ctx.state.caller
  const unit = await ownAuditUnit(deps.db, ability, 'read', evidenceSubject)
  if (!standard) throw notFound()
  if (!can(ability, 'add', evidenceSubject, {unitId: unit.id})) throw forbidden()
  return {standard, unitId: unit.id}
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const {standard, unitId} = await placeOf(ctx, deps)
  const input = readForm(newEvidence, ctx.state.body)
  const of = {unitId, edition: collectedEdition, standard: standard.code}
  const attached = await transact(deps, callerOf(ctx), (tx) => addEvidence(tx, of, input, uploadsOf(ctx.state.uploads)))
  return {location: standardPath(standard.code), flash: attachedFlash('readiness.said.added', attached), created: true}
}

async function evidenceIn(ctx: Ctx, deps: Deps): Promise<StandardEvidenceTable> {
  const {ability} = ctx.state.caller
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await evidence.one(deps.db, ability, id) : undefined
  if (!row) throw notFound()
  if (!can(ability, 'add', evidenceSubject, row)) throw forbidden()
  return row
}

async function showWithdrawal(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await evidenceIn(ctx, deps)
  if (formState.values === null && row.withdrawnOn !== null) throw conflict('readiness.problem.withdrawn')
  show(ctx, deps, 'form', withdrawalPage(row, formState, readerOf(ctx, deps)), formState.status)
}

async function submitWithdrawal(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id, standard} = await evidenceIn(ctx, deps)
  await transact(deps, callerOf(ctx), (tx) => withdrawEvidence(tx, id, readForm(withdrawal, ctx.state.body)))
  return {location: standardPath(standard), flash: {key: 'readiness.said.withdrawn'}}
}
