// The pages on which an agreement gets its parties, is signed, changed or cancelled.

import {type Action, type Deps, type Tx, transact} from '#core'
import {decisionPath} from '#services/approvals'
import {storeFile} from '#services/files'
import {actionRoute, type Ctx, callerOf, changing, type Done, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {type PageReader, readerOf} from '../reader.ts'
import {cancelAgreement} from './agreement.actions.ts'
import type {NamedAgreement} from './agreement.store.ts'
import {
  agreementPath,
  agreementProposal,
  agreementSubject,
  agreementTerms,
  cancellation,
  changeTerms,
  outsideSignature,
  penned,
} from './agreement.ts'
import {outsidePage, proposalPage, reasonPage, termsPage} from './agreement-form.page.ts'
import {agreementOf, agreementTo, drafted} from './agreement-of.routes.ts'
import {beginChange, withdrawChange} from './change.actions.ts'
import {changeBeginning, changeWithdrawal} from './change.ts'
import {proposeAgreement, recordOutsideSignature} from './signing.actions.ts'
import {settleTerms} from './terms.actions.ts'

const one = agreementPath(':id')
const change = changing(agreementOf, agreementPath, 'agreement.said.')

type Page = (row: NamedAgreement, formState: FormState, reader: PageReader) => Parameters<typeof show>[3]

export function signingRoutesOf(router: Routes, deps: Deps): void {
  const form = (path: string, action: Action<'Agreement'>, page: Page, submit: (ctx: Ctx) => Promise<Done>) =>
    formRoute(router, {
      path: `${one}/${path}`,
      show: async (ctx, formState) => {
        const model = page(await agreementTo(ctx, deps, action), formState, readerOf(ctx, deps))
        show(ctx, deps, 'form', model, formState.status)
      },
      submit,
    })
  formRoute(router, {
    path: `${one}/terms`,
    show: async (ctx, formState) => {
      const {agreement, draft} = await drafted(ctx, deps)
      show(ctx, deps, 'form', termsPage(agreement, draft, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: async (ctx) => {
      const {draft} = await drafted(ctx, deps)
      const input = draft.change ? readForm(changeTerms, ctx.state.body) : readForm(agreementTerms, ctx.state.body)
      return change(ctx, deps, 'settled', (tx, id) => settleTerms(tx, id, input))
    },
  })
  form(
    'proposal',
    'propose',
    (row, formState, reader) => proposalPage(row, isAnothers(row, reader.actor.officialId), formState, reader),
    (ctx) => submitProposal(ctx, deps),
  )
  form('signature', 'propose', outsidePage, (ctx) => submitOutside(ctx, deps))
  form(
    'change',
    'draft',
    (row, formState, reader) => reasonPage(row, 'change', formState, reader),
    (ctx) => change(ctx, deps, 'changing', (tx, id) => beginChange(tx, id, readForm(changeBeginning, ctx.state.body))),
  )
  form(
    'cancellation',
    'draft',
    (row, formState, reader) => reasonPage(row, 'cancellation', formState, reader),
    (ctx) =>
      change(ctx, deps, 'cancelled', (tx, id) => cancelAgreement(tx, id, readForm(cancellation, ctx.state.body))),
  )
  actionRoute(router, `${one}/change/withdrawal`, (ctx) =>
    change(ctx, deps, 'withdrawn', (tx, id) => withdrawChange(tx, id, readForm(changeWithdrawal, ctx.state.body))),
  )
}

/** Whether somebody else sends an official's agreement, who must then have signed it on paper. */
const isAnothers = ({officialId}: NamedAgreement, reader: string | null) => officialId !== null && officialId !== reader

async function submitProposal(ctx: Ctx, deps: Deps): Promise<Done> {
  const row = await agreementTo(ctx, deps, 'propose')
  const input = isAnothers(row, ctx.state.caller.actor.officialId)
    ? readForm(penned, ctx.state.body)
    : {...readForm(agreementProposal, ctx.state.body), signedOn: null}
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await keepScans(tx, row, ctx)
    return decisionPath(await proposeAgreement(tx, deps, row.id, input))
  })
  return {location, flash: {key: 'agreement.said.proposed'}}
}

async function submitOutside(ctx: Ctx, deps: Deps): Promise<Done> {
  const row = await agreementTo(ctx, deps, 'propose')
  return change(ctx, deps, 'signed', async (tx, id) => {
    await recordOutsideSignature(tx, id, readForm(outsideSignature, ctx.state.body))
    await keepScans(tx, row, ctx)
  })
}

/** Stores the scans of a paper signature that came with the form. */
async function keepScans(tx: Tx, {id, unitId}: NamedAgreement, ctx: Ctx): Promise<void> {
  for (const {field, name, bytes} of ctx.state.uploads)
    await storeFile(tx, {name, bytes, subject: agreementSubject, subjectId: id, unitId, field})
}
