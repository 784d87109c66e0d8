// The forms that take an edition of the annual plan from its draft to its approval and publication.
import type {Deps} from '#core'
import {withTextCorrection} from '#services/approvals'
import {createSignerWidgets} from '#services/signatures'
import {field, type Routes, translatorFor} from '#web'
import {
  paperApprovalPageText,
  paperRiskAssessmentFields,
  planApprovedOnPaperFields,
  validatePublicationDetails,
} from '../../from-paper/approval.fields.ts'
import {
  annualPlanTextCorrection,
  answerPlanRiskAssessment,
  assertPlanHasItems,
  assertRiskAssessmentUndated,
  recordPlanApproval,
} from '../../from-paper/plan.actions.ts'
import {buildAuditApprovalRequestForm, buildReturnedDraftNotice} from '../../paper-refs.ts'
import {listLongTermPlansCoveringYear} from '../long-term-plan/long-term-audit-plan.store.ts'
import {
  draftNextPlanEdition,
  publishPlan,
  savePlanBasisAndCapacity,
  submitAnnualPlanForApproval,
} from './annual-audit-plan.actions.ts'
import {planBasisAndCapacityFields, validateEarlierApproval} from './annual-audit-plan.fields.ts'
import {buildPlanWarningNotice} from './annual-audit-plan.page.ts'
import {annualPlanApprovalKind, annualPlanMemoTemplate} from './annual-audit-plan.paper.ts'
import {annualPlanApprovalKindName} from './annual-audit-plan.ts'
import {
  type AnnualPlanWithEdition,
  assertAnnualPlanDraft,
  loadAnnualPlan,
  planForms,
  planRoute,
  yearOfPlan,
} from './plan-forms.ts'
import {loadPlanItemAreas} from './plan-item.store.ts'
import {
  listDepartingAuditors,
  listPlanStaffWarnings,
  parsePlanItemMonthsAndAuditors,
  withCurrentAuditorCount,
} from './plan-staff.store.ts'
import {loadAnnualPlanPageData} from './read-plan.ts'

export function planEditionRoutes(router: Routes, deps: Deps): void {
  const form = planForms(router, deps)
  const correctable = withTextCorrection(form, deps, annualPlanTextCorrection)
  correctable('foundation', {
    path: `${planRoute}/foundation`,
    load: loadAnnualPlan(deps, 'draft'),
    requireOpen: assertAnnualPlanDraft,
    fields: planBasisAndCapacityFields,
    async widgets(plan, t) {
      const options = (await listLongTermPlansCoveringYear(deps.db, plan.unitId, plan.fiscalYear)).map(
        ({id, fromYear, toYear}) => ({
          value: id,
          label: t('audit.plan.longTermOf', {from: fromYear, to: toYear}),
        }),
      )
      const isLater = plan.edition.number > 1
      return {longTermPlanId: {options}, ...(isLater && {earlierOn: null, earlierBy: null, earlierLetter: null})}
    },
    merges: true,
    values: (plan) => withCurrentAuditorCount(deps.db, plan, plan.edition),
    version: ({edition}) => edition.version,
    lead: yearOfPlan,
    check: validateEarlierApproval,
    run: (tx, {id}, input, {version}) => savePlanBasisAndCapacity(tx, id, {...input, version}),
    flash: 'audit.said.edited',
    // The correction form hides the approval fields. The date and signer of an approval given on paper are corrected on
    // the separate record of that approval.
    inCorrection: {adapt: () => ({earlierOn: null, earlierBy: null, earlierLetter: null})},
  })
  form('edition', {
    path: `${planRoute}/editions/new`,
    postTo: `${planRoute}/editions`,
    fields: {
      reason: field.textarea(4000, {label: 'audit.planForm.edition.reason', help: 'audit.planForm.edition.help'}),
    },
    lead: yearOfPlan,
    run: (tx, {id}, input) => draftNextPlanEdition(tx, id, input),
    flash: 'audit.said.editionBegun',
  })
  form('publication', {
    path: `${planRoute}/publication`,
    load: loadAnnualPlan(deps, 'propose'),
    fields: {
      publishedOn: field.actDay({label: 'audit.publishedOn'}),
      publishedLetter: field.text(120, {label: 'audit.publishedLetter', help: 'audit.publishedLetterHelp'}),
    },
    lead: yearOfPlan,
    run: (tx, {id}, input) => publishPlan(tx, id, input),
    flash: 'audit.said.published',
  })
  form('fromPaper', {
    path: `${planRoute}/from-paper`,
    messages: 'auditPaper',
    load: loadAnnualPlan(deps, 'propose'),
    requireOpen(plan) {
      assertAnnualPlanDraft(plan)
      return assertPlanHasItems(deps.db, plan.edition)
    },
    fields: planApprovedOnPaperFields,
    widgets: async (plan, t, ctx) => ({
      ...(await createSignerWidgets(deps, `${annualPlanApprovalKindName}-approved`)(plan, t, ctx)),
      ...(plan.approvedOn !== null && {riskAssessedOn: null}),
    }),
    version: ({edition}) => edition.version,
    page: paperApprovalPageText,
    check: validatePublicationDetails,
    questions: (plan) => listPlanStaffWarnings(deps.db, plan, plan.edition, deps.clock.today()),
    run: (tx, {id}, input, {version}) => recordPlanApproval(tx, deps, id, {...input, version}),
    flash: 'auditPaper.approval.said',
  })
  form('risksAssessed', {
    path: `${planRoute}/risks-assessed`,
    load: loadAnnualPlan(deps, 'propose'),
    requireOpen: ({id}) => assertRiskAssessmentUndated(deps.db, id, deps.clock.today()),
    fields: paperRiskAssessmentFields,
    values: ({withoutRiskAssessment}) => ({withoutRiskAssessment: withoutRiskAssessment === 1}),
    page: (_, t) => ({
      title: t('auditPaper.risks.title'),
      lead: t('auditPaper.risks.lead'),
      verb: t('auditPaper.risks.submit'),
    }),
    run: (tx, {id}, input) => answerPlanRiskAssessment(tx, deps, id, input),
    flash: 'audit.said.edited',
  })
  form('proposal', {
    path: `${planRoute}/proposal`,
    load: loadAnnualPlan(deps, 'propose'),
    requireOpen: assertAnnualPlanDraft,
    ...buildAuditApprovalRequestForm(
      annualPlanApprovalKind,
      annualPlanMemoTemplate.name,
      (plan: AnnualPlanWithEdition, t) => t('audit.plan.ofYear', yearOfPlan(plan)),
    ),
    view: 'audit/proposal',
    async model({edition, ...plan}, {page}, ctx) {
      const t = translatorFor(ctx)
      const details = await loadAnnualPlanPageData(deps, ctx.state.caller, plan, {lang: ctx.state.lang, number: null})
      return {
        ...(await page()),
        returned: buildReturnedDraftNotice(details.inner?.papers ?? [], edition.state === 'draft', t),
        against: buildPlanWarningNotice(
          details,
          await loadPlanItemAreas(deps.db, details.edition.id),
          await listDepartingAuditors(
            deps.db,
            plan,
            details.items.map((it) => ({...it, ...parsePlanItemMonthsAndAuditors(it)})),
          ),
          t,
        ),
        panels: details.inner?.panels ?? [],
      }
    },
    run: (tx, {id}, input) => submitAnnualPlanForApproval(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
}
