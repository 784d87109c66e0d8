// The two forms that send a yearly document for approval: as a proposal, and as a paper that is already signed.
import type {Deps, Translate, Tx} from '#core'
import {buildDraftLinksNotice} from '#services/documents'
import {createSignerWidgets} from '#services/signatures'
import {type Crumb, type Ctx, field, formGroup, type Input, type Routes} from '#web'
import type {ApprovalSubmissionInput} from './approval-request.ts'
import {paperApprovalFields} from './approved-earlier.ts'
import {loadApprovalKind} from './decision.ts'
import {buildSubmitForApprovalForm} from './proposal-form.ts'
import {requestDocumentName} from './request-wording.ts'
import {proposeYearlyDocument, yearlyDocumentApprovalRoutes} from './yearly-document.actions.ts'
import {readYearlyRequests, type YearlyDocument, type YearlyRecord} from './yearly-document.ts'

type PaperInput = Input<typeof paperApprovalFields> & {note?: string | null}

/** Builds the fields and actions of the two forms. `rowOf` takes the record from what the form has loaded. */
export function buildYearlyApprovalForms<Row extends YearlyRecord, Loaded>(
  deps: Deps,
  document: YearlyDocument<Row>,
  rowOf: (loaded: Loaded) => Row,
) {
  const suggestSigners = createSignerWidgets(deps, document.paperAct)
  return {
    proposal: {
      ...buildSubmitForApprovalForm(yearlyDocumentApprovalRoutes, 'decision.yearly.field'),
      run: (tx: Tx, loaded: Loaded, input: ApprovalSubmissionInput) =>
        proposeYearlyDocument(tx, deps, document, rowOf(loaded).id, input),
    },
    paper: {
      fields: paperApprovalFields,
      widgets: (loaded: Loaded, t: Translate, ctx: Ctx) => suggestSigners(rowOf(loaded), t, ctx),
      run: (tx: Tx, loaded: Loaded, {note = null, ...earlier}: PaperInput) =>
        proposeYearlyDocument(tx, deps, document, rowOf(loaded).id, {route: null, note, earlier}),
    },
  }
}

type FormPages<Row> = {
  /** The route pattern of the document's page. */
  path: string
  /** The prefix of the translation keys for the two forms: `<messages>.form.proposal` and `<messages>.form.paper`. */
  messages: string
  load(ctx: Ctx): Promise<Row>
  above(row: Row, t: Translate): Crumb[]
  draftPrintPath?(id: string): string
}

/** Adds the two forms under the page of a document. They show the warnings that the signer will get. */
export function addYearlyDocumentApprovalForms<Row extends YearlyRecord>(
  router: Routes,
  deps: Deps,
  document: YearlyDocument<Row>,
  {path, draftPrintPath, ...group}: FormPages<Row>,
): void {
  const form = formGroup<Row>(router, deps, group)
  const {proposal, paper} = buildYearlyApprovalForms(deps, document, (row: Row) => row)
  const reason = field.textarea(2000, {label: 'decision.yearly.field.reason'})
  const shared = {
    adapt: async (row: Row) =>
      (await readYearlyRequests(deps.db, document, row)).approved.length > 0 ? {note: reason} : {},
    async page(row: Row, t: Translate, ctx: Ctx) {
      const matter = document.matterOf(row)
      const links = buildDraftLinksNotice(t, requestDocumentName(matter), row.id, draftPrintPath?.(row.id))
      const warnings = await (await loadApprovalKind(deps.modules, matter)).warnings?.(deps, row.id, ctx.state.lang)
      const items = (warnings ?? []).map((text) => ({text, href: null}))
      return {callout: items.length > 0 ? {...links, tone: 'attention', items: [...items, ...links.items]} : links}
    },
  }
  form('proposal', {path: `${path}/proposal`, ...proposal, ...shared})
  form('paper', {
    path: `${path}/from-paper`,
    ...paper,
    ...shared,
    fields: {...paper.fields, note: proposal.fields.note},
  })
}
