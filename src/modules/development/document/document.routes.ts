import {can} from '#core'
import {notFound, orNotFound} from '#lib'
import {
  addYearlyDocumentApprovalForms,
  buildApprovalRequest,
  findExpectedSigner,
  noteYearlyDraftPrinted,
  offerRequestSigners,
} from '#services/approvals'
import {showDraftDocument, showIssuedDocument} from '#services/documents'
import {type Ctx, createRecordByIdLoader, formGroup, type PageRouteRegistrar, parseQueryParams, show} from '#web'
import {requireDevelopmentYear} from '../requested-year.ts'
import {ensureDevelopmentDocument, yearlyDevelopmentDocument} from './document.actions.ts'
import {developmentApprovalKinds} from './document.approval.ts'
import {developmentDocumentCrumbs, developmentDocumentPage} from './document.page.ts'
import {
  buildDevelopmentSheet,
  developmentDocumentTemplate,
  developmentPrintView,
  readSubmittedDevelopmentText,
} from './document.paper.ts'
import {readDevelopmentApprovals} from './document.store.ts'
import {
  type DevelopmentDocumentKey,
  developmentDocumentPath,
  developmentDocumentSubject,
  developmentDocuments,
  developmentDocumentTitle,
  developmentDocumentTypes,
  developmentPlanDocumentType,
  newDevelopmentDocumentPath,
} from './document.ts'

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
    const {id, matter} = document
    await noteYearlyDraftPrinted(ctx, deps, yearlyDevelopmentDocument, document)
    const text = open
      ? readSubmittedDevelopmentText(open)
      : orNotFound(await buildApprovalRequest(deps.db, developmentApprovalKinds[matter], id))
    const toSign = {matter, subjectId: id, unitId: document.unitId}
    const signers = await offerRequestSigners(ctx, deps, toSign)
    const {lines} = await findExpectedSigner(deps, deps.db, toSign)
    await showDraftDocument(ctx, deps, developmentPrintView, buildDevelopmentSheet(id, text, lines), signers)
  })
  addYearlyDocumentApprovalForms(router, deps, yearlyDevelopmentDocument, {
    path,
    messages,
    load: createRecordByIdLoader(deps, developmentDocuments, 'propose'),
    above: (row, t) => [
      ...developmentDocumentCrumbs(row, t),
      {label: developmentDocumentTitle(row, t), href: developmentDocumentPath(row.id)},
    ],
    draftPrintPath: (id) => `${developmentDocumentPath(id)}/print?draft=1`,
  })
}
