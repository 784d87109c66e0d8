import {can, type Deps, type Translate} from '#core'
import {notFound, orNotFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {approvalFields, proposalFor, requestDocumentName} from '#services/approvals'
import {draftCallout, showDocument, showDraft} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {type Ctx, type DefinePages, field, formGroup, loadById, show} from '#web'
import {agreementOf} from '../agreement/agreement-of.routes.ts'
import {yearReader} from '../dashboard/reading.ts'
import {scoredAgreements} from '../dashboard/standing.ts'
import {readAgreements} from '../dashboard/year.store.ts'
import {beginClosing, proposeClosing} from './closing.actions.ts'
import {closingCrumbs, closingPage} from './closing.page.ts'
import {buildNoticeSheet, closingApproval, noticeView, readSignedNotice} from './closing.paper.ts'
import {readRequests} from './closing.store.ts'
import {buildNotice, readClosingWarnings} from './closing.text.ts'
import {
  type Closing,
  type ClosingKey,
  closingAct,
  closingMatter,
  closingPath,
  closingSubject,
  closings,
  closingTitle,
  newClosingPath,
  noticePath,
} from './closing.ts'

const path = closingPath(':id')
const messages = 'agreementClosing'

export const closingRoutes: DefinePages = (router, deps) => {
  formGroup<ClosingKey>(router, deps, {messages, above: closingCrumbs})('new', {
    path: closingPath('new'),
    async load(ctx: Ctx) {
      const {year, ability} = await yearReader(ctx, deps)
      const unitId = await provinceUnit(deps.db)
      if (unitId === null || !can(ability, 'propose', closingSubject, {unitId})) throw notFound()
      return {unitId, fiscalYear: year}
    },
    page: ({fiscalYear}) => ({action: newClosingPath(fiscalYear)}),
    lead: ({fiscalYear}) => ({year: fiscalYear}),
    run: (tx, key) => beginClosing(tx, key),
    redirect: closingPath,
  })
  const load = loadById(deps, closings, 'read')
  router.get(path, async (ctx) => {
    const page = await closingPage(deps, ctx.state.caller, await load(ctx), ctx.state.lang)
    show(ctx, deps, 'performance/closing/show', page)
  })
  router.get(noticePath(':id'), (ctx) => showNotice(ctx, deps))
  proposalRoutes(router, deps)
}

/** Prints the signed notice for whoever may read the agreement, or a draft until the closing sheet is signed. */
async function showNotice(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, level, unitName} = await agreementOf(ctx, deps)
  const read = await readAgreements(deps.db, ctx.state.caller.ability, {ids: [id]})
  const [scored] = scoredAgreements(read, deps.clock.today())
  if (!scored || level !== 'agency') throw notFound()
  if (scored.final)
    return showDocument(ctx, deps, noticeView, orNotFound(await readSignedNotice(deps.db, scored.final)))
  await showDraft(ctx, deps, noticeView, buildNoticeSheet(id, buildNotice({...scored, name: unitName}), []))
}

const proposalRoutes: DefinePages = (router, deps) => {
  const form = formGroup<Closing>(router, deps, {
    messages,
    load: loadById(deps, closings, 'propose'),
    above: (row, t) => [...closingCrumbs(row, t), {label: closingTitle(row, t), href: closingPath(row.id)}],
  })
  const proposal = proposalFor(closingApproval.routes, 'agreementClosing.field')
  const reason = field.textarea(2000, {label: 'agreementClosing.field.reason'})
  const shared = {
    adapt: async ({id}: Closing) => ((await readRequests(deps.db, id)).approved.length > 0 ? {note: reason} : {}),
    async page({id}: Closing, t: Translate) {
      const links = draftCallout(t, requestDocumentName(closingMatter), id)
      const warnings = (await readClosingWarnings(deps.db, id, t)).map((text) => ({text, href: null}))
      return {
        callout: warnings.length > 0 ? {...links, tone: 'attention', items: [...warnings, ...links.items]} : links,
      }
    },
  }
  form('proposal', {
    path: `${path}/proposal`,
    ...proposal,
    ...shared,
    run: (tx, {id}, input) => proposeClosing(tx, deps, id, input),
  })
  form('paper', {
    path: `${path}/from-paper`,
    fields: {...approvalFields, note: proposal.fields.note},
    ...shared,
    widgets: offerSigners(deps, closingAct),
    run: (tx, {id}, {note, ...earlier}) => proposeClosing(tx, deps, id, {route: null, note, earlier}),
  })
}
