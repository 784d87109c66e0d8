import type {Deps} from '#core'
import {listFileViews} from '#services/files'
import {buildScanOptions} from '#services/signatures'
import {fiscalYearOf} from '#thai'
import {type Ctx, type FormViewContext, field, formGroup, type Routes, withdrawalForm} from '#web'
import {optionalText} from '#web/fields'
import {listAssessmentImprovements} from '../improvement/improvement.store.ts'
import {
  buildRecommendationFormValues,
  buildRecommendationRowsField,
  groupRecommendationFields,
} from '../improvement/recommendation.fields.ts'
import {listStandardsEditions} from '../standard/standard.ts'
import {receivedReportFields} from './assessment.fields.ts'
import {
  assessmentPath,
  assessmentSubject,
  assessmentsPath,
  externalAssessmentsPath,
  isAssessmentCompleted,
  isBeingAmended,
  receivedReportPath,
} from './assessment.ts'
import {assessmentCrumbs, loadAssessment, loadAuditUnit} from './assessment-forms.ts'
import {assessmentListCrumbs} from './assessment-text.page.ts'
import {externalAssessmentKinds} from './external-kind.ts'
import {readAssessmentAuthors} from './read-report.ts'
import {
  addReceivedReport,
  assertCanRecordAssessorReport,
  receivedReportWithdrawal,
  saveReceivedReport,
  validateReceivedReport,
} from './received-report.actions.ts'

const listChoices = ({state: {lang}}: Ctx) => ({
  kind: {options: externalAssessmentKinds.map(({kind, name}) => ({value: kind, label: name[lang]}))},
  edition: {options: listStandardsEditions().map(({edition, name}) => ({value: edition, label: name[lang]}))},
})

const reportForm = {
  fields: receivedReportFields,
  view: 'quality/assessment/conclusion',
  model: async (_: unknown, {page, form}: FormViewContext) => ({
    ...(await page()),
    ...groupRecommendationFields(form),
    lacks: null,
    result: null,
  }),
}

export function receivedReportRoutes(router: Routes, deps: Deps): void {
  const group = {messages: 'assessment', keyOf: (name: string) => `assessment.${name}`}
  const loadUnit = loadAuditUnit(deps, 'edit')
  formGroup(router, deps, {...group, above: (_, t) => assessmentListCrumbs(t)})('receivedReport', {
    path: `${externalAssessmentsPath}/received-report`,
    load: loadUnit,
    ...reportForm,
    adapt: () => ({reason: null}),
    widgets: (_unit, _t, ctx) => ({...listChoices(ctx), wrongScans: null}),
    suggest: () => ({kind: externalAssessmentKinds[0]?.kind, form: 'full'}),
    check: (input) => validateReceivedReport(input, deps.clock.today()),
    run: (tx, unit, input) => addReceivedReport(tx, deps, unit.id, input),
    redirect: assessmentPath,
    created: true,
  })
  const form = formGroup(router, deps, {...group, load: loadAssessment(deps, 'edit'), above: assessmentCrumbs})
  form('receivedReport', {
    path: receivedReportPath(':id'),
    requireOpen: assertCanRecordAssessorReport,
    ...reportForm,
    adapt: async (row, ctx) => ({
      recommendations: buildRecommendationRowsField(await listAssessmentImprovements(deps.db, row.id), ctx),
      ...(!isAssessmentCompleted(row) && {reason: null}),
      ...(isBeingAmended(row) && {
        improvementPlanOn: null,
        reportedOn: null,
        completedOn: field.hidden(optionalText(60).transform(() => row.completedOn ?? '')),
      }),
    }),
    widgets: async ({id}, t, ctx) => ({
      ...listChoices(ctx),
      wrongScans: buildScanOptions(await listFileViews(deps, assessmentSubject, id, t)),
    }),
    async values(row) {
      const actions = await listAssessmentImprovements(deps.db, row.id)
      const authors = (await readAssessmentAuthors(deps.db, row)).map(({name, office}) => `${name} ${office}`)
      // Values that were derived from the report's date are left empty, so that they are derived again if that date is
      // corrected.
      const hasOwnPlanDate = actions.length > 0 || row.improvementPlanOn !== row.completedOn
      return {
        ...row,
        ...buildRecommendationFormValues(actions),
        assessorNames: row.assessorNames ?? authors.join('\n'),
        edition: row.state === 'preparing' ? null : row.edition,
        year: row.completedOn && fiscalYearOf(row.completedOn) === row.fiscalYear ? null : row.fiscalYear,
        improvementPlanOn: hasOwnPlanDate ? row.improvementPlanOn : null,
      }
    },
    version: (row) => row.version,
    check: (input, row) => validateReceivedReport(input, deps.clock.today(), row),
    run: (tx, {id}, input, {version}) => saveReceivedReport(tx, deps, {id, version}, input),
  })
  form('withdrawReport', {
    path: `${receivedReportPath(':id')}/withdrawal`,
    ...withdrawalForm(deps, receivedReportWithdrawal),
    redirect: () => assessmentsPath,
  })
}
