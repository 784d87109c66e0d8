import {can, type Translate} from '#core'
import {notFound} from '#lib'
import {approvalFields, proposalFor, requestDocumentName} from '#services/approvals'
import {draftCallout, showDraft, showIssued} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {type Ctx, type DefinePages, field, formGroup, loadById, queryOf, show} from '#web'
import {requestedYear} from '../requested-year.ts'
import {beginDocument, proposeDocument} from './document.actions.ts'
import {documentApprovals} from './document.approval.ts'
import {documentCrumbs, documentPage, drawDraft} from './document.page.ts'
import {buildDraftSheet, documentTemplate, printView, readFrozenText} from './document.paper.ts'
import {readRequests} from './document.store.ts'
import {
  type DocumentKey,
  documentPath,
  documentSubject,
  documents,
  documentTitle,
  matters,
  newDocumentPath,
  planMatter,
  signedAct,
  type YearDocument,
} from './document.ts'
import {readDocumentWarnings} from './warnings.ts'

const path = documentPath(':id')
const messages = 'developmentDocument'

export const documentRoutes: DefinePages = (router, deps) => {
  const load = loadById(deps, documents, 'read')
  formGroup<DocumentKey>(router, deps, {messages, above: documentCrumbs})('new', {
    path: documentPath('new'),
    async load(ctx: Ctx) {
      const {unitId, fiscalYear: year} = await requestedYear(ctx, deps, 'edit')
      const matter = matters.find((each) => each === (queryOf(ctx).matter ?? planMatter))
      if (!matter || !can(ctx.state.caller.ability, 'propose', documentSubject, {unitId, matter})) throw notFound()
      return {unitId, matter, year}
    },
    page: (key) => ({action: newDocumentPath(key)}),
    run: (tx, key) => beginDocument(tx, key),
    redirect: documentPath,
  })
  router.get(path, async (ctx) => {
    const page = await documentPage(deps, ctx.state.caller, await load(ctx), ctx.state.lang)
    show(ctx, deps, 'development/document/show', page)
  })
  router.get(`${path}/print`, async (ctx) => {
    const document = await load(ctx)
    const {open, approved} = await readRequests(deps.db, document)
    const {draft, edition} = queryOf(ctx)
    if (approved.length > 0 && !draft && (edition || !open))
      return showIssued(ctx, deps, documentTemplate(document.matter), document.id)
    const text = open ? readFrozenText(open) : await drawDraft(deps.db, document)
    await showDraft(ctx, deps, printView, await buildDraftSheet(deps, document.id, text))
  })
  proposalRoutes(router, deps)
}

const proposalRoutes: DefinePages = (router, deps) => {
  const form = formGroup<YearDocument>(router, deps, {
    messages,
    load: loadById(deps, documents, 'propose'),
    above: (row, t) => [...documentCrumbs(row, t), {label: documentTitle(row, t), href: documentPath(row.id)}],
  })
  const proposal = proposalFor(documentApprovals[planMatter].routes, 'developmentDocument.field')
  const reason = field.textarea(2000, {label: 'developmentDocument.field.reason'})
  const shared = {
    adapt: async (row: YearDocument) => ((await readRequests(deps.db, row)).approved.length > 0 ? {note: reason} : {}),
    async page({id, matter}: YearDocument, t: Translate) {
      const links = draftCallout(t, requestDocumentName(matter), id, `${documentPath(id)}/print?draft=1`)
      const warnings = (await readDocumentWarnings(deps, id, t)).map((text) => ({text, href: null}))
      return {
        callout: warnings.length > 0 ? {...links, tone: 'attention', items: [...warnings, ...links.items]} : links,
      }
    },
  }
  form('proposal', {
    path: `${path}/proposal`,
    ...proposal,
    ...shared,
    run: (tx, {id}, input) => proposeDocument(tx, deps, id, input),
  })
  form('paper', {
    path: `${path}/from-paper`,
    fields: {...approvalFields, note: proposal.fields.note},
    ...shared,
    widgets: offerSigners(deps, signedAct),
    run: (tx, {id}, {note, ...earlier}) => proposeDocument(tx, deps, id, {route: null, note, earlier}),
  })
}
