import {can, type Translate} from '#core'
import {levelOf, levelsFrom} from '#modules/audit'
import {approvalFields, requestDocumentName} from '#services/approvals'
import {draftCallout, showIssued, signerNote} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {addMonths, fiscalYearOf, formatDay} from '#thai'
import {
  correctionForm,
  type DefinePages,
  field,
  loadById,
  loadEntry,
  type PageReader,
  queryOf,
  readerOf,
  translatorFor,
  withdrawalForm,
} from '#web'
import {controlPath, matters, planPath, planSubject} from '../control.ts'
import {controlForms, editableProvince, proposal} from '../forms.ts'
import {badgeOf, type Entry, factsOf, showRecord, stepLink, type View} from '../page.ts'
import type {PlanTable, RiskTable} from '../tables.ts'
import * as act from './plan.actions.ts'
import {isAhead, isDraftRequest, isProposedPlan, levelText, planSheets} from './plan.paper.ts'
import {plans, risksOf} from './plan.store.ts'
import {checkRisk, hasBegun, resultFields, riskFields} from './plan.ts'

const tones = {high: 'attention', medium: 'info', low: 'neutral'}

function planPage(plan: PlanTable, risks: RiskTable[], {ability, lang, today, t}: PageReader): View {
  const {id, state, fiscalYear, approvedOn, reportedOn} = plan
  const canEdit = can(ability, 'edit', planSubject, plan)
  const drafts = canEdit && state === 'draft'
  const revises = canEdit && state === 'approved'
  const follows = revises && hasBegun(plan, today)
  const link = (name: string, path: string) => stepLink(name, `${planPath(id)}/${path}`, t)
  const short = (day: string | null) => day && formatDay(day, lang, 'short')
  const entry = ({process, measure, owner, progressWords: progressText, ...it}: RiskTable): Entry => ({
    name: it.risk,
    badge: {tone: tones[levelOf(it).level], label: levelText(it.likelihood, it.impact, t) ?? ''},
    facts: factsOf(
      {
        ...{kind: t(`control.kind.${it.kind}`), process, response: t(`control.response.${it.response}`), measure},
        ...{
          owner,
          dueOn: short(it.dueOn),
          progress: it.progress && t(`control.progress.${it.progress}`),
          progressWords: progressText,
        },
        levelAfter: levelText(it.likelihoodAfter, it.impactAfter, t),
      },
      t,
    ),
    ways: [
      drafts && link('changeRisk', `risks/${it.id}`),
      drafts && link('removeRisk', `risks/${it.id}/removal`),
      follows && link('result', `risks/${it.id}/result`),
    ],
  })
  const unreported = risks.filter(({progress}) => progress === null).length
  return {
    title: t('control.name.plan', {fiscalYear}),
    badge: badgeOf(state, t),
    lead: t('control.planLead', {
      all: risks.length,
      corruption: risks.filter(({kind}) => kind === 'corruption').length,
    }),
    notices: [
      revises && !follows && {tone: 'info', title: t('control.problem.yearNotBegun')},
      follows && unreported > 0 && {tone: 'info', title: t('control.unreported', {number: unreported})},
    ],
    next: [
      drafts && risks.length > 0 && link('proposePlan', 'proposal'),
      follows && unreported === 0 && isAhead('results', plan, risks) && link('proposeResults', 'results'),
    ],
    sections: [
      {
        id: 'risks',
        title: t('control.risks'),
        note: risks.length === 0 ? t('control.none.risks') : t('control.levels', levelsFrom),
        facts: factsOf({approvedOn: short(approvedOn), reportedOn: short(reportedOn)}, t),
        entries: risks.map(entry),
        ways: [
          drafts && link('addRisk', 'risks/new'),
          drafts && !approvedOn && risks.length > 0 && link('planFromPaper', 'from-paper'),
          follows && unreported === 0 && !reportedOn && link('resultsFromPaper', 'results/from-paper'),
          revises && link('revise', 'revision'),
          drafts && !approvedOn && link('removePlan', 'removal'),
        ],
      },
    ],
    prints: [
      {label: t('control.plan'), href: `${planPath(id)}/print`},
      unreported < risks.length && {label: t('control.results'), href: `${planPath(id)}/results/print`},
    ],
  }
}

const one = planPath(':id')

const crumbOf = ({id, fiscalYear}: PlanTable, t: Translate) => ({
  label: t('control.name.plan', {fiscalYear}),
  href: planPath(id),
})

export const planRoutes: DefinePages = (router, deps) => {
  const readable = loadById(deps, plans, 'read')
  const editable = loadById(deps, plans, 'edit')
  const form = controlForms(router, deps, crumbOf)
  const nearYear = () => {
    const now = fiscalYearOf(deps.clock.today())
    return field.integer(now - 1, now + 1)
  }
  controlForms(router, deps)('begin', {
    path: planPath('new'),
    load: editableProvince(deps, planSubject),
    fields: {fiscalYear: nearYear(), copy: field.checkbox()},
    adapt: () => ({fiscalYear: nearYear()}),
    values: (_, ctx) => ({fiscalYear: queryOf(ctx).year ?? fiscalYearOf(addMonths(deps.clock.today(), 3)), copy: true}),
    run: (tx, unitId, {fiscalYear, copy}) => act.beginPlan(tx, unitId, fiscalYear, copy),
    redirect: planPath,
    created: true,
  })
  router.get(one, async (ctx) => {
    const plan = await readable(ctx)
    await showRecord(ctx, deps, planSubject, plan, planPage(plan, await risksOf(deps.db, plan.id), readerOf(ctx, deps)))
  })
  for (const [which, print, path, name, propose] of [
    ['plan', 'print', 'proposal', 'proposePlan', act.proposePlan],
    ['results', 'results/print', 'results', 'proposeResults', act.proposeResults],
  ] as const) {
    router.get(`${one}/${print}`, async (ctx) => {
      const plan = await readable(ctx)
      const risks = await risksOf(deps.db, plan.id)
      const drafting = isAhead(which, plan, risks)
      const number = which === 'results' ? risks.filter(({progress}) => progress === null).length : 0
      const warnings = [
        {key: 'control.levelsDoubt'},
        ...(number > 0 ? [{key: 'control.unreported', values: {number}}] : []),
      ]
      const since = drafting ? warnings.map((warning) => signerNote(translatorFor(ctx), warning)) : []
      await showIssued(ctx, deps, planSheets[which], plan.id, {
        drafting,
        since,
        isProposed: isProposedPlan(which, plan),
      })
    })
    form(name, {
      path: `${one}/${path}`,
      load: editable,
      ...proposal,
      page: (plan, t) => ({
        callout: isDraftRequest(which, plan)
          ? draftCallout(t, requestDocumentName(matters[which]), plan.id, `${planPath(plan.id)}/${print}`)
          : null,
      }),
      version: ({version}) => version,
      run: (tx, {id}, input, {version}) => propose(tx, deps, id, input, version),
    })
  }
  form('planFromPaper', {
    path: `${one}/from-paper`,
    load: editable,
    requireOpen: ({id}) => act.requireRisks(deps.db, id),
    fields: approvalFields,
    widgets: offerSigners(deps, 'risk-plan-approved'),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.recordApprovedPlan(tx, deps, id, input, version),
  })
  form('resultsFromPaper', {
    path: `${one}/results/from-paper`,
    load: editable,
    fields: approvalFields,
    widgets: offerSigners(deps, 'risk-results-reported'),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.recordReportedResults(tx, deps, id, input, version),
  })
  form('revise', {
    path: `${one}/revision`,
    load: editable,
    fields: {reason: field.textarea(2000, {rows: 3})},
    version: ({version}) => version,
    run: (tx, {id}, {reason}, {version}) => act.revisePlan(tx, id, reason, version),
  })
  form('removePlan', {
    path: `${one}/removal`,
    load: editable,
    ...withdrawalForm(deps, act.planWithdrawal),
    page: () => ({grave: true}),
    redirect: () => controlPath,
  })
  form('addRisk', {
    path: `${one}/risks/new`,
    load: editable,
    fields: riskFields,
    check: checkRisk,
    run: (tx, {id}, input) => act.addRisk(tx, id, input),
  })

  const ofRisk = {
    load: loadEntry(deps, editable, risksOf, 'risk'),
    lead: ({entry}: {entry: RiskTable}) => ({risk: entry.risk}),
  }
  form('changeRisk', {
    path: `${one}/risks/:risk`,
    ...ofRisk,
    ...correctionForm(deps, act.riskCorrection),
    fields: riskFields,
    check: checkRisk,
  })
  form('removeRisk', {
    path: `${one}/risks/:risk/removal`,
    ...ofRisk,
    ...withdrawalForm(deps, act.riskWithdrawal),
    fields: {},
  })
  form('result', {
    path: `${one}/risks/:risk/result`,
    ...ofRisk,
    fields: resultFields,
    values: ({entry}) => entry,
    version: ({entry}) => entry.version,
    run: (tx, {id, entry}, input, {version}) => act.writeResult(tx, id, entry.id, input, version),
  })
}
