import {can} from '#core'
import {notFound} from '#lib'
import {addYearlyProposalForms, requestDocumentName} from '#services/approvals'
import {draftCallout, showDraft, showIssued} from '#services/documents'
import {type Ctx, type DefinePages, formGroup, loadById, queryOf, show} from '#web'
import {requestedYear} from '../requested-year.ts'
import {beginDocument, proposeDocument} from './document.actions.ts'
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
  addYearlyProposalForms<YearDocument>(router, deps, {
    path,
    messages,
    subject: documentSubject,
    signedAct,
    load: loadById(deps, documents, 'propose'),
    above: (row, t) => [...documentCrumbs(row, t), {label: documentTitle(row, t), href: documentPath(row.id)}],
    draftLinks: ({id, matter}, t) =>
      draftCallout(t, requestDocumentName(matter), id, `${documentPath(id)}/print?draft=1`),
    warnings: ({id}, t) => readDocumentWarnings(deps, id, t),
    propose: proposeDocument,
  })
}
