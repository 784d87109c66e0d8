import {can, canSome, type Deps, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {decisionPath, proposal} from '#services/approvals'
import {showIssued} from '#services/documents'
import {timelineFor} from '#services/history'
import {
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formRoute,
  panelsOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {ownAuditUnit} from '../own-unit.ts'
import {approvalRefs, proposalForm, returnedNotice} from '../paper-refs.ts'
import {readerOf} from '../reader.ts'
import type {AuditCharterTable} from '../tables.ts'
import {draftCharter, editCharter, proposeCharter, publishCharter, reviewCharter} from './audit-charter.actions.ts'
import {charterForm, charterPage, chartersPage} from './audit-charter.page.ts'
import {charterPaper, charterSheet} from './audit-charter.paper.ts'
import {charters, reviewsOf, visibleCharters} from './audit-charter.store.ts'
import {charterPath, charterReview, chartersPath, charterText, publication} from './audit-charter.ts'

/** Runs a change on the record named by the address. */
const change = changing(charterOf, charterPath)

const one = `${chartersPath}/:id`

export function charterRoutes(router: Routes, deps: Deps): void {
  router.get(chartersPath, (ctx) => showCharters(ctx as Ctx, deps))
  formRoute(router, {
    path: `${chartersPath}/new`,
    action: chartersPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, (ctx) => showCharter(ctx as Ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/edit`,
    action: one,
    show: (ctx, formState) => showForm(ctx, deps, 'edit', formState),
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.edited', (tx, id) => editCharter(tx, id, readForm(charterText, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/publication`,
    show: (ctx, formState) => showForm(ctx, deps, 'publication', formState),
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.published', (tx, id) =>
        publishCharter(tx, id, readForm(publication, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/review`,
    show: (ctx, formState) => showForm(ctx, deps, 'review', formState),
    submit: (ctx) =>
      change(ctx, deps, 'audit.said.reviewed', (tx, id) =>
        reviewCharter(tx, id, readForm(charterReview, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/proposal`,
    show: (ctx, formState) => showProposal(ctx, deps, formState),
    submit: (ctx) => submitProposal(ctx, deps),
  })
}

async function showCharters(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'AuditCharter')) throw notFound()
  const rows = await visibleCharters(deps.db, ability)
  show(ctx, deps, 'list', chartersPage(rows, readerOf(ctx, deps)))
}

/** The charter named by the address, if this reader may see it. */
export async function charterOf(ctx: Ctx, deps: Deps): Promise<AuditCharterTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await charters.one(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showCharter(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await charterOf(ctx, deps)
  const inspects = can(caller.ability, 'inspect', 'AuditCharter', row)
  const read = {
    row,
    reviews: inspects ? await reviewsOf(deps.db, row.id) : [],
    papers: inspects ? await approvalRefs(deps.db, 'AuditCharter', row.id) : [],
    panels: inspects ? await panelsOf(deps, caller, {subject: 'AuditCharter', id: row.id}, lang) : [],
    history: await timelineFor(deps, caller, 'AuditCharter', row.id, lang),
  }
  show(ctx, deps, 'audit/charter/show', charterPage(read, readerOf(ctx, deps)))
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'draft', 'AuditCharter')) throw forbidden()
  const [latest] = await visibleCharters(deps.db, ability)
  show(ctx, deps, 'form', charterForm('new', null, latest?.text ?? '', formState, translatorFor(ctx)), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'draft', 'AuditCharter')
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    charterPath(await draftCharter(tx, unit.id, readForm(charterText, ctx.state.body))),
  )
  return {location, flash: {key: 'audit.said.drafted'}, created: true}
}

/** Forms are shown only to those who may submit them. */
async function showForm(
  ctx: Ctx,
  deps: Deps,
  key: 'edit' | 'publication' | 'review',
  formState: FormState,
): Promise<void> {
  const row = await charterOf(ctx, deps)
  const action = key === 'edit' ? 'draft' : 'propose'
  if (!can(ctx.state.caller.ability, action, 'AuditCharter', row)) throw forbidden()
  show(ctx, deps, 'form', charterForm(key, row, row.text, formState, translatorFor(ctx)), formState.status)
}

async function showProposal(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await charterOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'propose', 'AuditCharter', row)) throw forbidden()
  if (formState.values === null && row.state !== 'draft') throw conflict('audit.problem.notADraft')
  const t = translatorFor(ctx)
  const back = charterPath(row.id)
  const name = t('audit.charter.edition', {edition: row.edition})
  const above = [
    {label: t('audit.charter.one'), href: chartersPath},
    {label: name, href: back},
  ]
  const page = {
    ...proposalForm({name, back, above, routes: charterPaper.routes}, formState, t),
    returned: returnedNotice(await approvalRefs(deps.db, 'AuditCharter', row.id), row.state === 'draft', t),
    against: null,
    panels: await panelsOf(deps, ctx.state.caller, {subject: 'AuditCharter', id: row.id}, ctx.state.lang),
  }
  show(ctx, deps, 'audit/proposal', page, formState.status)
}

async function submitProposal(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await charterOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    decisionPath(await proposeCharter(tx, deps, id, readForm(proposal, ctx.state.body))),
  )
  return {location, flash: {key: 'audit.said.proposed'}}
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {id} = await charterOf(ctx, deps)
  await showIssued(ctx, deps, charterSheet, id)
}
