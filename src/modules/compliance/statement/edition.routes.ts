// The forms with which staff prepare a statement.
import {can} from '#core'
import {forbidden, orNotFound} from '#lib'
import {buildSubmitForApprovalForm} from '#services/approvals'
import {createFormProposals, readProposalAnswers} from '#services/proposed-texts'
import {type Ctx, createRecordByIdLoader, field, formGroup, type PageRouteRegistrar, withdrawalForm} from '#web'
import {compliancePaths} from '../addresses.ts'
import {findRootUnitId} from '../office-parameter.store.ts'
import {
  beginStatementEdition,
  editStatementRemedy,
  editStatementTexts,
  proposeStatementEdition,
  statementDraftWithdrawal,
} from './edition.actions.ts'
import {listStatementEditions, statementEditions} from './edition.store.ts'
import {remedyPrefix, statementTexts} from './edition.texts.ts'
import {
  assertStatementDraft,
  buildComplianceYearCrumbs,
  editionPath,
  type StatementEdition,
  statementSubject,
} from './edition.ts'
import {requireComplianceYear} from './figures.ts'
import {loadStatementEditionFigures, statementApproval} from './statement.paper.ts'

const editionRoute = editionPath(':id')
const reason = field.asRemovableField(field.textarea(500, {help: true}))

export const editionRoutes: PageRouteRegistrar = (router, deps) => {
  const {db} = deps
  async function loadYear(ctx: Ctx) {
    if (!can(ctx.state.caller.ability, 'propose', statementSubject, {unitId: await findRootUnitId(db)}))
      throw forbidden()
    const {year} = await requireComplianceYear(deps, db, ctx.params.year)
    return {year, latest: (await listStatementEditions(db, year))[0]}
  }
  formGroup<{year: number}>(router, deps, {
    messages: 'statement',
    above: ({year}, t) => buildComplianceYearCrumbs(year, t),
  })('begin', {
    path: '/compliance/years/:year/statement/new',
    load: loadYear,
    elsewhere: ({latest}) => (latest && latest.state !== 'signed' ? editionPath(latest.id) : null),
    fields: {reason},
    adapt: ({latest}) => ({reason: latest?.state === 'signed' ? reason : null}),
    page: ({latest}, t) => (latest ? {title: t('statement.correct'), lead: t('statement.correctLead')} : {}),
    run: (tx, {year}, input) => beginStatementEdition(tx, year, input.reason),
    redirect: editionPath,
    created: true,
  })

  const load = createRecordByIdLoader(deps, statementEditions, 'propose')
  async function loadWithRule(ctx: Ctx) {
    const row = await load(ctx)
    const figures = await loadStatementEditionFigures(deps, db, row)
    const rule = orNotFound(figures.rules.find(({id}) => id === `${ctx.params.authority}/${ctx.params.rule}`))
    return {...row, rule}
  }
  const form = formGroup<StatementEdition>(router, deps, {
    messages: 'statement',
    above: ({id, fiscalYear}, t) => [
      ...buildComplianceYearCrumbs(fiscalYear, t),
      {label: t('statement.one'), href: editionPath(id)},
    ],
  })
  form('edit', {
    path: `${editionRoute}/edit`,
    load,
    proposes: createFormProposals<StatementEdition>(deps, statementTexts),
    requireOpen: assertStatementDraft,
    fields: {
      // A conclusion of this length still fits on the statement's first page.
      conclusion: field.textarea(1200, {optional: true, help: true, rows: 8}),
      remarks: field.textarea(4000, {optional: true}),
      reason,
    },
    adapt: ({edition}) => ({reason: edition > 1 ? reason : null}),
    values: (row) => row,
    version: ({version}) => version,
    run: (tx, {id}, input, {version, ctx}) =>
      editStatementTexts(tx, deps, id, version, input, readProposalAnswers(ctx)),
  })
  form('remedy', {
    path: `${editionRoute}/remedies/:authority/:rule`,
    load: loadWithRule,
    requireOpen: assertStatementDraft,
    fields: {owner: field.text(1000, {optional: true, help: true}), remedy: field.textarea(2000, {optional: true})},
    proposes: createFormProposals<StatementEdition, Awaited<ReturnType<typeof loadWithRule>>>(deps, statementTexts, {
      prefix: ({rule}) => remedyPrefix(rule.id),
    }),
    version: ({version}) => version,
    lead: ({rule}, _t, ctx) => ({rule: rule.breachTitle[ctx.state.lang]}),
    run: (tx, {id, rule}, input, {version, ctx}) =>
      editStatementRemedy(tx, deps, id, version, rule, input, readProposalAnswers(ctx, remedyPrefix(rule.id))),
  })
  form('proposal', {
    path: `${editionRoute}/proposal`,
    load,
    requireOpen: assertStatementDraft,
    ...buildSubmitForApprovalForm(statementApproval.routes, 'statement.field'),
    elsewhere: (row) => statementTexts.findFormToReview(deps, row),
    // The submission date cannot be backdated, because the figures are calculated now.
    widgets: () => ({proposedOn: null}),
    run: (tx, {id}, input) => proposeStatementEdition(tx, deps, id, input),
  })
  form('withdraw', {
    path: `${editionRoute}/withdrawal`,
    load,
    ...withdrawalForm(deps, statementDraftWithdrawal),
    redirect: (_, {fiscalYear}) => compliancePaths.year(fiscalYear),
  })
}
