import {can} from '#core'
import {notFound} from '#lib'
import {addYearlyDocumentApprovalForms, requestDocumentName} from '#services/approvals'
import {buildDraftLinksNotice, showDraftDocument, showIssuedDocument} from '#services/documents'
import {type Ctx, createRecordByIdLoader, formGroup, type PageRouteRegistrar, parseQueryParams, show} from '#web'
import {requireDevelopmentYear} from '../requested-year.ts'
import {ensureDevelopmentDocument, proposeDevelopmentDocument} from './document.actions.ts'
import {buildDevelopmentDraft, developmentDocumentCrumbs, developmentDocumentPage} from './document.page.ts'
import {
  buildDevelopmentDraftSheet,
  developmentDocumentTemplate,
  developmentPrintView,
  readSubmittedDevelopmentText,
} from './document.paper.ts'
import {readDevelopmentApprovals} from './document.store.ts'
import {
  type DevelopmentDocument,
  type DevelopmentDocumentKey,
  developmentApprovalOnPaperKey,
  developmentDocumentPath,
  developmentDocumentSubject,
  developmentDocuments,
  developmentDocumentTitle,
  developmentDocumentTypes,
  developmentPlanDocumentType,
  newDevelopmentDocumentPath,
} from './document.ts'
import {listDevelopmentDocumentWarnings} from './warnings.ts'

const path = developmentDocumentPath(':id')
const messages = 'developmentDocument'

export const developmentDocumentRoutes: PageRouteRegistrar = (router, deps) => {
  const load = createRecordByIdLoader(deps, developmentDocuments, 'read')
  formGroup<DevelopmentDocumentKey>(router, deps, {messages, above: developmentDocumentCrumbs})('new', {
    path: developmentDocumentPath('new'),
    async load(ctx: Ctx) {
      const {unitId, fiscalYear: year} = await requireDevelopmentYear(ctx, deps, 'edit')
      const matter = developmentDocumentTypes.find(
        (each) => each === (parseQueryParams(ctx).matter ?? developmentPlanDocumentType),
      )
      if (!matter || !can(ctx.state.caller.ability, 'propose', developmentDocumentSubject, {unitId, matter}))
        throw notFound()
      return {unitId, matter, year}
    },
    page: (key) => ({action: newDevelopmentDocumentPath(key)}),
    run: (tx, key) => ensureDevelopmentDocument(tx, key),
    redirect: developmentDocumentPath,
  })
  router.get(path, async (ctx) => {
    const page = await developmentDocumentPage(deps, ctx.state.caller, await load(ctx), ctx.state.lang)
    show(ctx, deps, 'development/document/show', page)
  })
  router.get(`${path}/print`, async (ctx) => {
    const document = await load(ctx)
    const {open, approved} = await readDevelopmentApprovals(deps.db, document)
    const {draft, edition} = parseQueryParams(ctx)
    if (approved.length > 0 && !draft && (edition || !open))
      return showIssuedDocument(ctx, deps, developmentDocumentTemplate(document.matter), document.id)
    const text = open ? readSubmittedDevelopmentText(open) : await buildDevelopmentDraft(deps.db, document)
    await showDraftDocument(ctx, deps, developmentPrintView, await buildDevelopmentDraftSheet(deps, document.id, text))
  })
  addYearlyDocumentApprovalForms<DevelopmentDocument>(router, deps, {
    path,
    messages,
    subject: developmentDocumentSubject,
    signedAct: developmentApprovalOnPaperKey,
    load: createRecordByIdLoader(deps, developmentDocuments, 'propose'),
    above: (row, t) => [
      ...developmentDocumentCrumbs(row, t),
      {label: developmentDocumentTitle(row, t), href: developmentDocumentPath(row.id)},
    ],
    draftLinks: ({id, matter}, t) =>
      buildDraftLinksNotice(t, requestDocumentName(matter), id, `${developmentDocumentPath(id)}/print?draft=1`),
    warnings: ({id}, t) => listDevelopmentDocumentWarnings(deps, id, t),
    propose: proposeDevelopmentDocument,
  })
}
