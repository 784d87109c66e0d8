import type {Deps, Translate} from '#core'
import {readJson} from '#lib'
import {showDocument} from '#services/documents'
import {fiscalYearStart} from '#thai'
import {type Ctx, type FormViewContext, field, type Routes} from '#web'
import {buildFieldError} from '#web/fields'
import {generateLivePage} from '../evidence/live.ts'
import {createDutyFormGroup} from '../forms.ts'
import {dutyOwnerOptions, listPossibleItemOwners} from '../item/owner.store.ts'
import {withChecklistWarning} from '../list/warning.ts'
import {requireDutyItem} from '../year/load.ts'
import {
  noEvidenceChoice,
  planPmqaImprovement,
  requirePmqaCriterion,
  savePmqaAnswer,
  toLivePageOptionValue,
  validatePmqaAnswerTexts,
} from './answer.actions.ts'
import {buildCheckPointEvidenceFields, checkPointFieldName, pmqaAnswerFields} from './pmqa.fields.ts'
import {listNextUnmetCheckPoints} from './pmqa.page.ts'
import {buildPmqaItemDocument} from './pmqa.paper.ts'
import {loadPmqaYear} from './pmqa.store.ts'
import {pmqaAnswerParts, pmqaItemPath, pmqaPageLimits} from './pmqa.ts'
import {buildPmqaDocumentNotes} from './warnings.ts'

async function loadCriterionContext(ctx: Ctx, deps: Deps, action: 'read' | 'answer' | 'edit') {
  const reading = await requireDutyItem(ctx, deps, action)
  const standing = await loadPmqaYear(deps.db, reading.duty)
  return {...reading, standing, criterion: requirePmqaCriterion(standing, reading.item.id)}
}
type CriterionContext = Awaited<ReturnType<typeof loadCriterionContext>>

const criterionFormOptions = (deps: Deps, name: string, action: 'answer' | 'edit') => ({
  path: pmqaItemPath(':id', name),
  load: (ctx: Ctx) => loadCriterionContext(ctx, deps, action),
  page: ({item}: CriterionContext, t: Translate) => ({
    title: t(`pmqa.way.${name}`),
    lead: t(`pmqa.lead.${name}`, {
      name: `${item.code} ${item.title}`,
      lines: pmqaPageLimits.lines,
      letters: pmqaPageLimits.letters,
    }),
    verb: t('dutyItem.save'),
  }),
  model: async ({duty, t}: CriterionContext, {page}: FormViewContext) => withChecklistWarning(await page(), duty, t),
  flash: `pmqa.said.${name}`,
})

export function pmqaAnswerRoutes(router: Routes, deps: Deps): void {
  const form = createDutyFormGroup(router, deps, 'dutyItem')
  form('answer', {
    ...criterionFormOptions(deps, 'answer', 'answer'),
    fields: pmqaAnswerFields,
    adapt: ({criterion, standing}) => ({claims: buildCheckPointEvidenceFields(criterion.checks, standing.levels)}),
    async widgets(record) {
      const widget = record.standing.computed && {options: await evidenceOptions(record)}
      return Object.fromEntries(record.criterion.checks.flat().map(({point}) => [checkPointFieldName(point), widget]))
    },
    values: ({criterion: {answer, checks}, item}) => ({
      ...Object.fromEntries(pmqaAnswerParts.map((part) => [part, answer?.[part]])),
      ...Object.fromEntries(
        checks
          .flat()
          .map(({point, claimed, by}) => [checkPointFieldName(point), by?.id ?? (claimed ? noEvidenceChoice : '')]),
      ),
      ties: readJson(answer?.ties ?? '[]'),
      done: item.state === 'done',
    }),
    version: ({criterion}) => criterion.answer?.version ?? 0,
    check: (input) => validatePmqaAnswerTexts(input, input.done === true),
    run(tx, {item, criterion}, input, {version}) {
      const claims = criterion.checks
        .flat()
        .map(({point}, at) => ({point, field: checkPointFieldName(point), by: input.claims[at]?.by ?? ''}))
        .filter(({by}) => by !== '')
      return savePmqaAnswer(tx, deps, item.id, {...input, ties: [...new Set(input.ties)], claims, version})
    },
  })
  form('gap', {
    ...criterionFormOptions(deps, 'gap', 'edit'),
    fields: {
      opportunity: field.textarea(800, {label: 'pmqa.opportunity'}),
      action: field.text(240, {label: 'pmqa.action'}),
      ownerId: field.reference({label: 'dutyItem.field.owner'}),
      dueOn: field.plannedDay({help: 'pmqa.help.dueOn'}),
    },
    widgets: async ({item}) => ({
      ownerId: {options: dutyOwnerOptions(await listPossibleItemOwners(deps.db, item.unitId, deps.clock.today()))},
    }),
    values: ({standing, criterion, item}) => ({
      opportunity: listNextUnmetCheckPoints(standing, criterion).join(' · '),
      ownerId: item.ownerId,
    }),
    check: ({dueOn}, {duty}) =>
      dueOn && dueOn < fiscalYearStart(duty.fiscalYear) ? [buildFieldError('dueOn', 'pmqa.problem.beforeYear')] : [],
    run: (tx, {item}, input) => planPmqaImprovement(tx, item.id, input),
  })
  router.get(pmqaItemPath(':id', 'print'), async (ctx) => {
    const {standing, criterion, t} = await loadCriterionContext(ctx, deps, 'read')
    // Show the warnings on screen only. The printout of a single item must fit on two pages, and has no signer who
    // needs to be warned. The full report does print the warnings.
    const notes = buildPmqaDocumentNotes(standing, t).map(({text, href}) => ({text, href}))
    await showDocument(ctx, deps, 'duties/pmqa/print', buildPmqaItemDocument(standing, criterion), notes)
  })
}

/**
 * Lists the evidence options for a check point: the item's evidence, and the suggested live pages that have content.
 */
async function evidenceOptions({deps, duty: {unitId, fiscalYear}, criterion, t}: CriterionContext) {
  const others = criterion.pages.filter(
    (page) => !criterion.evidence.some((row) => row.page === page && row.fiscalYear === fiscalYear),
  )
  const drawn = await Promise.all(others.map((page) => generateLivePage(deps, deps.db, unitId, {page, fiscalYear})))
  return [
    ...criterion.evidence.map(({id, title}) => ({value: id, label: t('pmqa.metBy', {evidence: title})})),
    ...others
      .filter((_, at) => drawn[at])
      .map((page) => ({value: toLivePageOptionValue(page), label: t('pmqa.metByPage', {page})})),
    {value: noEvidenceChoice, label: t('pmqa.point.bare')},
  ]
}
