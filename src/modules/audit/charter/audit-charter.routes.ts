import {can, canSome, inWork, type Parts} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {decisionAddress, proposal} from '#services/approvals'
import {showIssued} from '#services/documents'
import {timelineFor} from '#services/history'
import {
  type Ctx,
  callerOf,
  changing,
  type Done,
  formRoute,
  type Given,
  panelsOf,
  type Routes,
  show,
  wordsFor,
} from '#web'
import {readForm} from '#web/fields'
import {ownAuditUnit} from '../own-unit.ts'
import {paperRefs, proposalForm, returnedNotice} from '../paper-refs.ts'
import {readerOf} from '../reader.ts'
import type {AuditCharterTable} from '../tables.ts'
import {draftCharter, editCharter, proposeCharter, publishCharter, reviewCharter} from './audit-charter.actions.ts'
import {charterForm, charterPage, chartersPage} from './audit-charter.page.ts'
import {charterPaper, charterSheet} from './audit-charter.paper.ts'
import {charters, reviewsOf, visibleCharters} from './audit-charter.store.ts'
import {charterAddress, charterReview, chartersAddress, charterText, publication} from './audit-charter.ts'

/** Runs a change on the record named by the address. */
const change = changing(charterOf, charterAddress)

const one = `${chartersAddress}/:id`

export function charterRoutes(router: Routes, parts: Parts): void {
  router.get(chartersAddress, (ctx) => showCharters(ctx as Ctx, parts))
  formRoute(router, {
    path: `${chartersAddress}/new`,
    action: chartersAddress,
    show: (ctx, given) => showNew(ctx, parts, given),
    submit: (ctx) => submitNew(ctx, parts),
  })
  router.get(one, (ctx) => showCharter(ctx as Ctx, parts))
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, parts))
  formRoute(router, {
    path: `${one}/edit`,
    action: one,
    show: (ctx, given) => showForm(ctx, parts, 'edit', given),
    submit: (ctx) =>
      change(ctx, parts, 'audit.said.edited', (work, id) =>
        editCharter(work, id, readForm(charterText, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/publication`,
    show: (ctx, given) => showForm(ctx, parts, 'publication', given),
    submit: (ctx) =>
      change(ctx, parts, 'audit.said.published', (work, id) =>
        publishCharter(work, id, readForm(publication, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/review`,
    show: (ctx, given) => showForm(ctx, parts, 'review', given),
    submit: (ctx) =>
      change(ctx, parts, 'audit.said.reviewed', (work, id) =>
        reviewCharter(work, id, readForm(charterReview, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/proposal`,
    show: (ctx, given) => showProposal(ctx, parts, given),
    submit: (ctx) => submitProposal(ctx, parts),
  })
}

async function showCharters(ctx: Ctx, parts: Parts): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'AuditCharter')) throw notFound()
  const rows = await visibleCharters(parts.db, ability)
  show(ctx, parts, 'list', chartersPage(rows, readerOf(ctx, parts)))
}

/** The charter named by the address, if this reader may see it. */
export async function charterOf(ctx: Ctx, parts: Parts): Promise<AuditCharterTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await charters.one(parts.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showCharter(ctx: Ctx, parts: Parts): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await charterOf(ctx, parts)
  const inspects = can(caller.ability, 'inspect', 'AuditCharter', row)
  const read = {
    row,
    reviews: inspects ? await reviewsOf(parts.db, row.id) : [],
    papers: inspects ? await paperRefs(parts.db, 'AuditCharter', row.id) : [],
    panels: inspects ? await panelsOf(parts, caller, {subject: 'AuditCharter', id: row.id}, lang) : [],
    history: await timelineFor(parts, caller, 'AuditCharter', row.id, lang),
  }
  show(ctx, parts, 'audit/charter/show', charterPage(read, readerOf(ctx, parts)))
}

async function showNew(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'draft', 'AuditCharter')) throw forbidden()
  const [latest] = await visibleCharters(parts.db, ability)
  show(ctx, parts, 'form', charterForm('new', null, latest?.text ?? '', given, wordsFor(ctx)), given.status)
}

async function submitNew(ctx: Ctx, parts: Parts): Promise<Done> {
  const unit = await ownAuditUnit(parts.db, ctx.state.caller.ability, 'draft', 'AuditCharter')
  const location = await inWork(parts, callerOf(ctx), async (work) =>
    charterAddress(await draftCharter(work, unit.id, readForm(charterText, ctx.state.body))),
  )
  return {location, said: {key: 'audit.said.drafted'}, created: true}
}

/** Forms are shown only to those who may submit them. */
async function showForm(ctx: Ctx, parts: Parts, key: 'edit' | 'publication' | 'review', given: Given): Promise<void> {
  const row = await charterOf(ctx, parts)
  const action = key === 'edit' ? 'draft' : 'propose'
  if (!can(ctx.state.caller.ability, action, 'AuditCharter', row)) throw forbidden()
  show(ctx, parts, 'form', charterForm(key, row, row.text, given, wordsFor(ctx)), given.status)
}

async function showProposal(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const row = await charterOf(ctx, parts)
  if (!can(ctx.state.caller.ability, 'propose', 'AuditCharter', row)) throw forbidden()
  if (given.values === null && row.state !== 'draft') throw conflict('audit.problem.notADraft')
  const t = wordsFor(ctx)
  const back = charterAddress(row.id)
  const name = t('audit.charter.edition', {edition: row.edition})
  const above = [
    {label: t('audit.charter.one'), href: chartersAddress},
    {label: name, href: back},
  ]
  const page = {
    ...proposalForm({name, back, above, routes: charterPaper.routes}, given, t),
    returned: returnedNotice(await paperRefs(parts.db, 'AuditCharter', row.id), row.state === 'draft', t),
    against: null,
    panels: await panelsOf(parts, ctx.state.caller, {subject: 'AuditCharter', id: row.id}, ctx.state.lang),
  }
  show(ctx, parts, 'audit/proposal', page, given.status)
}

async function submitProposal(ctx: Ctx, parts: Parts): Promise<Done> {
  const {id} = await charterOf(ctx, parts)
  const location = await inWork(parts, callerOf(ctx), async (work) =>
    decisionAddress(await proposeCharter(work, parts, id, readForm(proposal, ctx.state.body))),
  )
  return {location, said: {key: 'audit.said.proposed'}}
}

async function showPrint(ctx: Ctx, parts: Parts): Promise<void> {
  const {id} = await charterOf(ctx, parts)
  await showIssued(ctx, parts, charterSheet, id)
}
