import {can, type Deps, type Translate} from '#core'
import {forbidden} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {
  decisionPath,
  offerRequestSigners,
  paperApprovalFields,
  requestDocumentName,
  submissionDateField,
} from '#services/approvals'
import {buildDraftLinksNotice, showIssuedDocument} from '#services/documents'
import {serveList} from '#services/lists'
import {createSignerWidgets} from '#services/signatures'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  createRecordByIdLoader,
  field,
  formGroup,
  loadRecordPanels,
  parseQueryParams,
  type Routes,
  show,
  toFiscalYearOptions,
  translatorFor,
} from '#web'
import {optionalText, requiredChoice} from '#web/fields'
import {giftPolicies, listGiftPolicies} from './gift.store.ts'
import {giftPoliciesPath, giftPolicyDocumentType, giftPolicySubject, giftPolicyTones, noGiftPolicyPath} from './gift.ts'
import {
  defaultGiftPolicyText,
  listDeclarablePolicyYears,
  proposeGiftPolicy,
  savePolicyDraft,
  validateGiftPolicyDate,
} from './policy.actions.ts'
import {giftPolicyList} from './policy.list.ts'
import {giftPolicyApproval, giftPolicyTemplate, splitPolicyParagraphs} from './policy.paper.ts'

const yearField = (years: string[]) =>
  field.custom({kind: 'radios', options: (t) => toFiscalYearOptions(years, t)}, requiredChoice(years).transform(Number))

const routeOptions = (t: Translate) => giftPolicyApproval.routes.map(({id, label}) => ({value: id, label: t(label)}))

export function giftPolicyRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, giftPolicyList)
  const years = () => listDeclarablePolicyYears(deps.clock.today())
  const form = formGroup(router, deps, {
    messages: 'giftPolicy',
    keyOf: (name) => (name === 'new' ? 'giftPolicy' : `giftPolicy.${name}`),
    async load(ctx: Ctx) {
      const unitId = (await findRootUnitId(deps.db)) ?? ''
      if (!can(ctx.state.caller.ability, 'propose', giftPolicySubject, {unitId})) throw forbidden()
      return unitId
    },
    above: (_, t) => [{label: t('giftPolicy.one'), href: giftPoliciesPath}],
  })
  form('new', {
    path: `${giftPoliciesPath}/new`,
    page: (_, t) => ({title: t('giftPolicy.add'), lead: t('giftPolicy.formLead')}),
    fields: {
      fiscalYear: yearField([]),
      words: field.textarea(8000, {rows: 12}),
      route: field.custom({kind: 'radios', options: routeOptions}, optionalText(60)),
      proposedOn: submissionDateField,
      asDraft: field.checkbox(),
    },
    adapt: () => ({fiscalYear: yearField(years())}),
    async values(unitId, ctx) {
      const earlier = await listGiftPolicies(deps.db, unitId)
      const taken = earlier.filter(({state}) => state !== 'draft').map(({fiscalYear}) => String(fiscalYear))
      const draft = earlier.find(({id}) => id === parseQueryParams(ctx).draft)
      const fiscalYear = draft ? String(draft.fiscalYear) : years().find((year) => !taken.includes(year))
      return {
        fiscalYear,
        words: (draft ?? earlier[0])?.words ?? defaultGiftPolicyText,
        route: giftPolicyApproval.routes[0].id,
      }
    },
    async run(tx, unitId, {asDraft, ...input}) {
      return asDraft
        ? noGiftPolicyPath(await savePolicyDraft(tx, unitId, input))
        : decisionPath(await proposeGiftPolicy(tx, deps, unitId, input))
    },
    redirect: (path) => path,
    flash: (path) => (path.startsWith(giftPoliciesPath) ? 'giftPolicy.draftSaved' : 'giftPolicy.said'),
    created: true,
  })
  form('fromPaper', {
    path: noGiftPolicyPath('from-paper'),
    fields: {fiscalYear: yearField([]), words: field.textarea(8000, {rows: 12}), ...paperApprovalFields},
    adapt: () => ({fiscalYear: yearField([String(fiscalYearOf(deps.clock.today()) - 1), ...years()])}),
    widgets: (unitId, t, ctx) => createSignerWidgets(deps, 'gift-policy-declared')({unitId}, t, ctx),
    values: async (unitId) => ({
      fiscalYear: years()[0],
      words: (await listGiftPolicies(deps.db, unitId))[0]?.words ?? defaultGiftPolicyText,
    }),
    check: (input) => validateGiftPolicyDate(input, deps.clock.today()),
    run: (tx, unitId, {fiscalYear, words, ...earlier}) =>
      proposeGiftPolicy(tx, deps, unitId, {fiscalYear, words, route: 'governor', earlier}),
    created: true,
  })
  router.get(noGiftPolicyPath(':id'), (ctx) => showPolicy(ctx, deps))
  router.get(`${noGiftPolicyPath(':id')}/print`, async (ctx) => {
    const {id, state, unitId} = await createRecordByIdLoader(deps, giftPolicies, 'read')(ctx)
    const drafting = state !== 'declared'
    const since = drafting
      ? await offerRequestSigners(ctx, deps, {matter: giftPolicyTemplate.name, subjectId: id, unitId})
      : []
    await showIssuedDocument(ctx, deps, giftPolicyTemplate, id, {drafting, since})
  })
}

async function showPolicy(ctx: Ctx, deps: Deps): Promise<void> {
  const policy = await createRecordByIdLoader(deps, giftPolicies, 'read')(ctx)
  const {id, state, fiscalYear: year} = policy
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const name = t('giftPolicy.year', {year})
  const callout = buildDraftLinksNotice(
    t,
    requestDocumentName(giftPolicyDocumentType),
    id,
    `${noGiftPolicyPath(id)}/print`,
  )
  callout.items.push({text: t('giftPolicy.add'), href: `${giftPoliciesPath}/new?draft=${id}`})
  show(ctx, deps, 'integrity/gift/policy', {
    title: `${t('giftPolicy.one')} ${name}`,
    crumbs: [
      {label: t('giftPolicy.one'), href: giftPoliciesPath},
      {label: name, href: null},
    ],
    badge: {tone: giftPolicyTones[state], label: t(`giftPolicy.state.${state}`)},
    print: `${noGiftPolicyPath(id)}/print`,
    callout: state === 'draft' && can(caller.ability, 'propose', giftPolicySubject, policy) ? callout : null,
    paragraphs: splitPolicyParagraphs(policy),
    panels: await loadRecordPanels(deps, caller, {subject: giftPolicySubject, id}, lang),
  })
}
