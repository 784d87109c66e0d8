import {type Action, can, type Deps, type Tx, transact} from '#core'
import {conflict, forbidden, idPattern, notFound, Refusal} from '#lib'
import {decisionPath, proposal} from '#services/approvals'
import {showIssued} from '#services/documents'
import {readSetting} from '#services/settings'
import {
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formPage,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {engagementById} from '../../engagement/engagement.store.ts'
import {approvalRefs, proposalForm} from '../../paper-refs.ts'
import {readerOf} from '../../reader.ts'
import {crumbsToFinding} from '../finding.page.ts'
import {findingOf} from '../finding.routes.ts'
import {inspectedFinding} from '../finding.store.ts'
import {findingsPath, withdrawal} from '../finding.ts'
import {severitiesOn} from '../severity.ts'
import {
  dropEdition,
  issueEdition,
  numberLetter,
  proposeAmendment,
  proposeWithdrawal,
  sendEditionUp,
} from './edition.actions.ts'
import {editionLetter} from './edition.letter.ts'
import {editionName, editionPage} from './edition.page.ts'
import {editionPaper} from './edition.paper.ts'
import {requestedEditionReview} from './edition.review.ts'
import {editionById, editionsOf} from './edition.store.ts'
import {
  amendment,
  contentOf,
  editionDrop,
  editionIssue,
  editionPath,
  editionSubject,
  isProposed,
  isWaiting,
  lacksLetter,
  letterNumber,
  whyNoEdition,
} from './edition.ts'
import {amendmentForm, withdrawalForm} from './edition-form.page.ts'

const ofFinding = `${findingsPath}/:id/editions`
const one = editionPath(':id')

/** Amending and withdrawing a finding that the agency has. */
export function editionRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${ofFinding}/amendment`,
    show: (ctx, formState) => showAmendment(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps, (tx, id) => proposeAmendment(tx, id, readForm(amendment, ctx.state.body))),
  })
  formRoute(router, {
    path: `${ofFinding}/withdrawal`,
    show: async (ctx, formState) =>
      show(
        ctx,
        deps,
        'form',
        withdrawalForm(await revisable(ctx, deps, formState), formState, translatorFor(ctx)),
        formState.status,
      ),
    submit: (ctx) => submitNew(ctx, deps, (tx, id) => proposeWithdrawal(tx, id, readForm(withdrawal, ctx.state.body))),
  })
  formRoute(router, {
    path: one,
    action: `${one}/issue`,
    show: (ctx, formState) => showEdition(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'edition.said.issued', async (tx, id) => {
        await issueEdition(tx, deps, id, readForm(editionIssue, ctx.state.body))
        return editionPath(id)
      }),
  })
  formRoute(router, {
    path: `${one}/drop`,
    show: (ctx, formState) => showDrop(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'edition.said.dropped', async (tx, id) => {
        await dropEdition(tx, id, readForm(editionDrop, ctx.state.body))
        return editionPath(id)
      }),
  })
  formRoute(router, {
    path: `${one}/proposal`,
    show: (ctx, formState) => showProposal(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'edition.said.sentUp', async (tx, id) =>
        decisionPath(await sendEditionUp(tx, deps, id, readForm(proposal, ctx.state.body))),
      ),
  })
  formRoute(router, {
    path: `${one}/letter`,
    show: (ctx, formState) => showNumbering(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'edition.said.numbered', async (tx, id) => {
        await numberLetter(tx, deps, id, readForm(letterNumber, ctx.state.body))
        return editionPath(id)
      }),
  })
  router.get(`${one}/print`, async (ctx) =>
    showIssued(ctx as Ctx, deps, editionLetter, (await editionOf(ctx as Ctx, deps)).edition.id),
  )
}

/** The edition named by the address, for those who may see all of its finding. */
async function editionOf(ctx: Ctx, {db}: Deps) {
  const {id = ''} = ctx.params
  const edition = idPattern.test(id) ? await editionById(db, id) : undefined
  const finding = edition && (await inspectedFinding(db, ctx.state.caller.ability, edition.findingId))
  const engagement = finding && (await engagementById(db, finding.engagementId ?? ''))
  if (!edition || !finding || !engagement) throw notFound()
  return {edition, finding, engagement, above: crumbsToFinding(finding, translatorFor(ctx))}
}

/** The finding, for a form that proposes an edition. A refused form is always shown again with what was typed. */
async function revisable(ctx: Ctx, deps: Deps, {values}: FormState) {
  const finding = await findingOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'draft', 'Finding', finding)) throw forbidden()
  const engagement = await engagementById(deps.db, finding.engagementId ?? '')
  if (!engagement) throw notFound()
  const rows = await editionsOf(deps.db, finding.id)
  const why = whyNoEdition(finding, engagement) ?? (rows.some(isWaiting) ? {key: 'edition.problem.waiting'} : null)
  if (why && values === null) throw new Refusal('conflict', why)
  return {finding, engagement, rows}
}

async function showAmendment(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {rows, ...params} = await revisable(ctx, deps, formState)
  const dropped = rows.find(({id}) => id === queryOf(ctx).from)
  const from = dropped ? {...dropped, ...contentOf(dropped)} : null
  const severities = await severitiesOn(deps.db, deps.clock.today())
  const usualDays = await readSetting(deps.db, 'audit.answerAnewDays', deps.clock.today())
  show(
    ctx,
    deps,
    'form',
    amendmentForm({...params, severities, usualDays, from}, formState, translatorFor(ctx)),
    formState.status,
  )
}

type Act = (tx: Tx, id: string) => Promise<string>

async function submitNew(ctx: Ctx, deps: Deps, add: Act): Promise<Done> {
  const {id} = await findingOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => editionPath(await add(tx, id)))
  return {location, flash: {key: 'edition.said.proposed'}, created: true}
}

async function change(ctx: Ctx, deps: Deps, key: string, act: Act): Promise<Done> {
  const {edition} = await editionOf(ctx, deps)
  return {location: await transact(deps, callerOf(ctx), (tx) => act(tx, edition.id)), flash: {key}}
}

async function showEdition(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const found = await editionOf(ctx, deps)
  const read = {
    ...found,
    asked: await requestedEditionReview(deps.db, found.engagement, found.edition, deps.clock.today()),
    accountId: ctx.state.caller.actor.accountId,
    papers: await approvalRefs(deps.db, editionSubject, found.edition.id),
  }
  show(ctx, deps, 'audit/finding/edition', editionPage(read, formState, readerOf(ctx, deps)), formState.status)
}

/** The place of a form below an edition that `fits` it, for those who may do this with its engagement. */
async function placeBelow(
  ctx: Ctx,
  deps: Deps,
  action: Action<'Engagement'>,
  {values}: FormState,
  fits: typeof lacksLetter = isProposed,
) {
  const {edition, finding, engagement, above} = await editionOf(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Engagement', engagement)) throw forbidden()
  if (values === null && !fits(edition, finding)) throw conflict('edition.problem.notProposed')
  const name = editionName(edition, translatorFor(ctx))
  const back = editionPath(edition.id)
  return {name, back, above: [...above, {label: name, href: back}], version: edition.version}
}

async function showDrop(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const place = await placeBelow(ctx, deps, 'work', formState)
  const t = translatorFor(ctx)
  const labels = {title: t('edition.drop.title'), lead: t('edition.drop.lead'), verb: t('edition.drop.title')}
  const fields = [{name: 'words', kind: 'textarea', label: 'edition.drop.words', max: 4000}] as const
  show(
    ctx,
    deps,
    'form',
    formPage({...place, ...labels, action: `${place.back}/drop`}, fields, formState, t),
    formState.status,
  )
}

async function showNumbering(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const place = await placeBelow(ctx, deps, 'work', formState, lacksLetter)
  const t = translatorFor(ctx)
  const labels = {
    title: t('edition.numbering.title'),
    lead: t('edition.numbering.lead'),
    verb: t('edition.numbering.title'),
  }
  const fields = [{name: 'letter', kind: 'text', label: 'edition.letter', max: 120}] as const
  show(
    ctx,
    deps,
    'form',
    formPage({...place, ...labels, action: `${place.back}/letter`}, fields, formState, t),
    formState.status,
  )
}

async function showProposal(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const params = {...(await placeBelow(ctx, deps, 'propose', formState)), routes: editionPaper.routes}
  show(ctx, deps, 'form', proposalForm(params, formState, translatorFor(ctx)), formState.status)
}
