import {can, canSome, type Deps, type Translate} from '#core'
import {conflict, notFound} from '#lib'
import {showIssued} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {
  type Ctx,
  formGroup,
  loadById,
  loadEntry,
  panelsOf,
  type Routes,
  readerOf,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {recordCharterApproval} from '../../from-paper/approval.actions.ts'
import {checkPublication, fromPaperPage, publishedFields} from '../../from-paper/approval.fields.ts'
import {loadOwnUnit} from '../../load-own-unit.ts'
import {approvalRefs, auditProposal, returnedNotice} from '../../paper-refs.ts'
import type {AuditCharterTable} from '../../tables.ts'
import {
  draftCharter,
  editCharter,
  proposeCharter,
  publishCharter,
  reviewCharter,
  reviewWithdrawal,
} from './audit-charter.actions.ts'
import {publicationFields, reviewFields, textFields} from './audit-charter.fields.ts'
import {charterPage, chartersPage, nameOf} from './audit-charter.page.ts'
import {charterApproval, charterSheet} from './audit-charter.paper.ts'
import {charterById, charters, reviewsOf, visibleCharters} from './audit-charter.store.ts'
import {charterMatter, charterPath, chartersPath} from './audit-charter.ts'

const one = `${chartersPath}/:id`

const group = {messages: 'audit.charter', keyOf: (name: string) => `audit.charter.${name}`}
const listCrumb = (t: Translate) => ({label: t('audit.charter.one'), href: chartersPath})

function requireDraft({state}: AuditCharterTable): void {
  if (state !== 'draft') throw conflict('audit.problem.notADraft')
}

export function charterRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: chartersPath, page: (ctx) => loadCharters(ctx, deps)})
  formGroup<string>(router, deps, {...group, above: (_, t) => [listCrumb(t)]})('new', {
    path: `${chartersPath}/new`,
    postTo: chartersPath,
    load: loadOwnUnit(deps, 'draft', 'AuditCharter'),
    fields: textFields,
    values: async (_, ctx) => (await visibleCharters(deps.db, ctx.state.caller.ability))[0],
    run: (tx, unitId, input) => draftCharter(tx, unitId, input),
    redirect: charterPath,
    flash: 'audit.said.drafted',
    created: true,
  })
  router.get(one, (ctx) => showCharter(ctx, deps))
  router.get(`${one}/print`, async (ctx) => {
    const {id, approvedOn} = await loadById(deps, charters, 'read')(ctx)
    await showIssued(ctx, deps, charterSheet, id, {drafting: approvedOn === null})
  })
  const form = formGroup<AuditCharterTable>(router, deps, {
    ...group,
    load: loadById(deps, charters, 'propose'),
    above: (row, t) => [listCrumb(t), {label: nameOf(row, t), href: charterPath(row.id)}],
  })
  form('edit', {
    path: `${one}/edit`,
    postTo: one,
    load: loadById(deps, charters, 'draft'),
    fields: textFields,
    values: (row) => row,
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => editCharter(tx, id, {...input, version}),
    flash: 'audit.said.edited',
  })
  form('publication', {
    path: `${one}/publication`,
    fields: publicationFields,
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => publishCharter(tx, id, {...input, version}),
    flash: 'audit.said.published',
  })
  form('review', {
    path: `${one}/review`,
    fields: reviewFields,
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => reviewCharter(tx, id, {...input, version}),
    flash: 'audit.said.reviewed',
  })
  const proposable = loadById(deps, charters, 'propose')
  const loadReview = loadEntry(deps, proposable, reviewsOf, 'review')
  form('withdrawal', {
    path: `${one}/reviews/:review/mistake`,
    load: loadReview,
    ...withdrawalForm(deps, reviewWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({
      what: t('auditCorrection.dated', {what: t(`audit.charter.result.${entry.result}`), day: entry.reviewedOn}),
    }),
    async follows(db, {id}, t) {
      const day = (await charterById(db, id))?.reviewedOn
      return [{label: t('audit.charter.reviewedOn'), value: day ? t('auditCorrection.day', {day}) : null}]
    },
  })
  form('fromPaper', {
    path: `${one}/from-paper`,
    requireOpen: requireDraft,
    fields: publishedFields,
    widgets: offerSigners(deps, `${charterMatter}-approved`),
    version: (row) => row.version,
    page: fromPaperPage,
    check: checkPublication,
    run: (tx, {id}, input, {version}) => recordCharterApproval(tx, deps, id, {...input, version}),
    flash: 'auditPaper.approval.said',
  })
  form('proposal', {
    path: `${one}/proposal`,
    requireOpen: requireDraft,
    ...auditProposal(charterApproval.routes, nameOf),
    view: 'audit/proposal',
    model: async ({id, state}, {page}, ctx) => ({
      ...(await page()),
      returned: returnedNotice(await approvalRefs(deps.db, 'AuditCharter', id), state === 'draft', translatorFor(ctx)),
      against: null,
      panels: await panelsOf(deps, ctx.state.caller, {subject: 'AuditCharter', id}, ctx.state.lang),
    }),
    run: (tx, {id}, input) => proposeCharter(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
}

async function loadCharters(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'AuditCharter')) throw notFound()
  const rows = await visibleCharters(deps.db, ability)
  return chartersPage(rows, readerOf(ctx, deps))
}

async function showCharter(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await loadById(deps, charters, 'read')(ctx)
  const inspects = can(caller.ability, 'inspect', 'AuditCharter', row)
  const data = {
    row,
    reviews: inspects ? await reviewsOf(deps.db, row.id) : [],
    papers: inspects ? await approvalRefs(deps.db, 'AuditCharter', row.id) : [],
    panels: inspects ? await panelsOf(deps, caller, {subject: 'AuditCharter', id: row.id}, lang) : [],
    history: await timelineFor(deps, caller, 'AuditCharter', row.id, lang),
  }
  show(ctx, deps, 'audit/charter/show', charterPage(data, readerOf(ctx, deps)))
}
