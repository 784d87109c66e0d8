import {can, type Translate} from '#core'
import {calculateMatrixRiskLevel, matrixRiskThresholds} from '#modules/audit'
import {offerRequestSigners, paperApprovalFields, requestDocumentName} from '#services/approvals'
import {approvedEditionPath, buildDraftLinksNotice, showIssuedDocument, signerNote} from '#services/documents'
import {createSignerWidgets} from '#services/signatures'
import {addMonths, fiscalYearOf, formatDay} from '#thai'
import {
  correctionForm,
  createChildEntryLoader,
  createRecordByIdLoader,
  field,
  getPageViewerContext,
  type PageRouteRegistrar,
  type PageViewerContext,
  parseQueryParams,
  translatorFor,
  withdrawalForm,
} from '#web'
import {controlApprovalTypes, controlPath, riskPlanPath, riskPlanSubject} from '../control.ts'
import {controlApprovalRequestForm, createControlFormGroup, createEditableProvinceIdLoader} from '../forms.ts'
import {
  buildControlFormLink,
  type ControlPageEntry,
  type ControlPageView,
  controlStateBadge,
  showControlRecord,
  toLabelledFacts,
} from '../page.ts'
import type {RiskPlanTable, RiskTable} from '../tables.ts'
import * as act from './plan.actions.ts'
import {riskPlanDateOrder} from './plan.invariants.ts'
import {
  canProposePlanDocument,
  formatRiskLevel,
  hasUnsignedPlanChanges,
  isPlanDocumentAwaitingApproval,
  riskPlanPrintTemplates,
} from './plan.paper.ts'
import {listPlannedRisks, riskPlans} from './plan.store.ts'
import {hasPlanYearBegun, riskFields, riskLevelTones, riskResultFields, validatePlannedRisk} from './plan.ts'

function planPage(
  plan: RiskPlanTable,
  risks: RiskTable[],
  {ability, lang, today, t}: PageViewerContext,
): ControlPageView {
  const {id, state, fiscalYear, approvedOn, reportedOn} = plan
  const canEdit = can(ability, 'edit', riskPlanSubject, plan)
  const canEditDraft = canEdit && state === 'draft'
  const canRevise = canEdit && state === 'approved'
  const canRecordResults = canRevise && hasPlanYearBegun(plan, today)
  const link = (name: string, path: string) => buildControlFormLink(name, `${riskPlanPath(id)}/${path}`, t)
  const short = (day: string | null) => day && formatDay(day, lang, 'short')
  const entry = ({process, measure, owner, progressWords: progressText, ...it}: RiskTable): ControlPageEntry => ({
    name: it.risk,
    badge: {
      tone: riskLevelTones[calculateMatrixRiskLevel(it).level],
      label: formatRiskLevel(it.likelihood, it.impact, t) ?? '',
    },
    facts: toLabelledFacts(
      {
        ...{kind: t(`control.kind.${it.kind}`), process, response: t(`control.response.${it.response}`), measure},
        ...{
          owner,
          dueOn: short(it.dueOn),
          progress: it.progress && t(`control.progress.${it.progress}`),
          progressWords: progressText,
        },
        levelAfter: formatRiskLevel(it.likelihoodAfter, it.impactAfter, t),
      },
      t,
    ),
    ways: [
      canEditDraft && link('changeRisk', `risks/${it.id}`),
      canEditDraft && link('removeRisk', `risks/${it.id}/removal`),
      canRecordResults && link('result', `risks/${it.id}/result`),
    ],
  })
  const unreported = risks.filter(({progress}) => progress === null).length
  const approvedLink = (which: 'plan' | 'results', print: string) =>
    hasUnsignedPlanChanges(which, plan, risks) && {
      label: `${t(`control.${which}`)} (${t('print.approved')})`,
      href: approvedEditionPath(`${riskPlanPath(id)}/${print}`),
    }
  return {
    title: t('control.name.plan', {fiscalYear}),
    badge: controlStateBadge(state, t),
    lead: t('control.planLead', {
      all: risks.length,
      corruption: risks.filter(({kind}) => kind === 'corruption').length,
    }),
    notices: [
      canRevise && !canRecordResults && {tone: 'info', title: t('control.problem.yearNotBegun')},
      canRecordResults && unreported > 0 && {tone: 'info', title: t('control.unreported', {number: unreported})},
    ],
    next: [
      canEditDraft && risks.length > 0 && link('proposePlan', 'proposal'),
      canRecordResults &&
        unreported === 0 &&
        hasUnsignedPlanChanges('results', plan, risks) &&
        link('proposeResults', 'results'),
    ],
    sections: [
      {
        id: 'risks',
        title: t('control.risks'),
        note: risks.length === 0 ? t('control.none.risks') : t('control.levels', matrixRiskThresholds),
        facts: toLabelledFacts({approvedOn: short(approvedOn), reportedOn: short(reportedOn)}, t),
        entries: risks.map(entry),
        ways: [
          canEditDraft && link('addRisk', 'risks/new'),
          canEditDraft && !approvedOn && risks.length > 0 && link('planFromPaper', 'from-paper'),
          canRecordResults && unreported === 0 && !reportedOn && link('resultsFromPaper', 'results/from-paper'),
          canRevise && link('revise', 'revision'),
          canEditDraft && !approvedOn && link('removePlan', 'removal'),
        ],
      },
    ],
    prints: [
      {label: t('control.plan'), href: `${riskPlanPath(id)}/print`},
      approvedOn !== null && approvedLink('plan', 'print'),
      unreported < risks.length && {label: t('control.results'), href: `${riskPlanPath(id)}/results/print`},
      reportedOn !== null && approvedLink('results', 'results/print'),
    ],
  }
}

const planRoute = riskPlanPath(':id')

const crumbOf = ({id, fiscalYear}: RiskPlanTable, t: Translate) => ({
  label: t('control.name.plan', {fiscalYear}),
  href: riskPlanPath(id),
})

export const planRoutes: PageRouteRegistrar = (router, deps) => {
  const readable = createRecordByIdLoader(deps, riskPlans, 'read')
  const editable = createRecordByIdLoader(deps, riskPlans, 'edit')
  const form = createControlFormGroup(router, deps, crumbOf)
  const nearYear = () => {
    const now = fiscalYearOf(deps.clock.today())
    return field.integer(now - 1, now + 1)
  }
  createControlFormGroup(router, deps)('begin', {
    path: riskPlanPath('new'),
    load: createEditableProvinceIdLoader(deps, riskPlanSubject),
    fields: {fiscalYear: nearYear(), copy: field.checkbox()},
    adapt: () => ({fiscalYear: nearYear()}),
    values: (_, ctx) => ({
      fiscalYear: parseQueryParams(ctx).year ?? fiscalYearOf(addMonths(deps.clock.today(), 3)),
      copy: true,
    }),
    run: (tx, unitId, {fiscalYear, copy}) => act.beginRiskPlan(tx, unitId, fiscalYear, copy),
    redirect: riskPlanPath,
    created: true,
  })
  router.get(planRoute, async (ctx) => {
    const plan = await readable(ctx)
    await showControlRecord(
      ctx,
      deps,
      riskPlanSubject,
      plan,
      planPage(plan, await listPlannedRisks(deps.db, plan.id), getPageViewerContext(ctx, deps)),
    )
  })
  for (const [which, print, path, name, propose] of [
    ['plan', 'print', 'proposal', 'proposePlan', act.proposeRiskPlan],
    ['results', 'results/print', 'results', 'proposeResults', act.proposeRiskResults],
  ] as const) {
    router.get(`${planRoute}/${print}`, async (ctx) => {
      const plan = await readable(ctx)
      const risks = await listPlannedRisks(deps.db, plan.id)
      const drafting = hasUnsignedPlanChanges(which, plan, risks)
      const number = which === 'results' ? risks.filter(({progress}) => progress === null).length : 0
      const warnings = [
        {key: 'control.levelsDoubt'},
        ...(number > 0 ? [{key: 'control.unreported', values: {number}}] : []),
      ]
      const since = drafting ? warnings.map((warning) => signerNote(translatorFor(ctx), warning)) : []
      const toSign = {matter: controlApprovalTypes[which], subjectId: plan.id, unitId: plan.unitId}
      if (drafting) since.push(...(await offerRequestSigners(ctx, deps, toSign)))
      await showIssuedDocument(ctx, deps, riskPlanPrintTemplates[which], plan.id, {
        drafting,
        since,
        isProposed: isPlanDocumentAwaitingApproval(which, plan),
      })
    })
    form(name, {
      path: `${planRoute}/${path}`,
      load: editable,
      ...controlApprovalRequestForm,
      page: (plan, t) => ({
        callout: canProposePlanDocument(which, plan)
          ? buildDraftLinksNotice(
              t,
              requestDocumentName(controlApprovalTypes[which]),
              plan.id,
              `${riskPlanPath(plan.id)}/${print}`,
            )
          : null,
      }),
      version: ({version}) => version,
      run: (tx, {id}, input, {version}) => propose(tx, deps, id, input, version),
    })
  }
  form('planFromPaper', {
    path: `${planRoute}/from-paper`,
    load: editable,
    requireOpen: ({id}) => act.assertPlanHasRisks(deps.db, id),
    fields: paperApprovalFields,
    widgets: createSignerWidgets(deps, 'risk-plan-approved'),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.recordRiskPlanApprovalFromPaper(tx, deps, id, input, version),
  })
  form('resultsFromPaper', {
    path: `${planRoute}/results/from-paper`,
    load: editable,
    fields: paperApprovalFields,
    widgets: createSignerWidgets(deps, 'risk-results-reported'),
    version: ({version}) => version,
    check: ({doneOn = null}, plan) => riskPlanDateOrder.listProblems(deps.clock.today(), {...plan, reportedOn: doneOn}),
    run: (tx, {id}, input, {version}) => act.recordRiskResultsFromPaper(tx, deps, id, input, version),
  })
  form('revise', {
    path: `${planRoute}/revision`,
    load: editable,
    fields: {reason: field.textarea(2000, {rows: 3})},
    version: ({version}) => version,
    run: (tx, {id}, {reason}, {version}) => act.reviseRiskPlan(tx, id, reason, version),
  })
  form('removePlan', {
    path: `${planRoute}/removal`,
    load: editable,
    ...withdrawalForm(deps, act.riskPlanWithdrawal),
    page: () => ({grave: true}),
    redirect: () => controlPath,
  })
  form('addRisk', {
    path: `${planRoute}/risks/new`,
    load: editable,
    fields: riskFields,
    check: validatePlannedRisk,
    run: (tx, {id}, input) => act.addRisk(tx, id, input),
  })

  const ofRisk = {
    load: createChildEntryLoader(deps, editable, listPlannedRisks, 'risk'),
    lead: ({entry}: {entry: RiskTable}) => ({risk: entry.risk}),
  }
  form('changeRisk', {
    path: `${planRoute}/risks/:risk`,
    ...ofRisk,
    ...correctionForm(deps, act.riskCorrection),
    fields: riskFields,
    check: validatePlannedRisk,
  })
  form('removeRisk', {
    path: `${planRoute}/risks/:risk/removal`,
    ...ofRisk,
    ...withdrawalForm(deps, act.riskWithdrawal),
    fields: {},
  })
  form('result', {
    path: `${planRoute}/risks/:risk/result`,
    ...ofRisk,
    fields: riskResultFields,
    values: ({entry}) => entry,
    version: ({entry}) => entry.version,
    run: (tx, {id, entry}, input, {version}) => act.recordRiskResult(tx, id, entry.id, input, version),
  })
}
